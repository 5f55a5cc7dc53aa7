package dev.agora.core.config.load;

import java.util.ArrayList;
import java.util.List;

/** The settings and the problems read from one source; confined to one load. */
final class SourceReading {
    final List<RawSetting> settings = new ArrayList<>();
    final List<ConfigProblem> problems = new ArrayList<>();
    final List<ConfigProblem> warnings = new ArrayList<>();
}
