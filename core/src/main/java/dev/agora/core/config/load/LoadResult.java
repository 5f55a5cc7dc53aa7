package dev.agora.core.config.load;

import dev.agora.core.config.AgoraConfig;
import java.util.List;

/** The result of loading the settings. */
public sealed interface LoadResult {
    /** What is doubtful, and keeps no node from starting. */
    List<ConfigProblem> warnings();

    /** Usable settings, with any warnings. */
    record Loaded(AgoraConfig config, List<ConfigProblem> warnings) implements LoadResult {
        /** Copies the list. */
        public Loaded {
            warnings = List.copyOf(warnings);
        }
    }

    /** Everything that is wrong; never empty. */
    record Problems(List<ConfigProblem> problems, List<ConfigProblem> warnings) implements LoadResult {
        /** Copies the lists. */
        public Problems {
            problems = List.copyOf(problems);
            warnings = List.copyOf(warnings);
        }
    }
}
