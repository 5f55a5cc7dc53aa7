package dev.agora.core.mime;

import static dev.agora.core.mime.SummaryCodec.octets;
import static dev.agora.core.mime.SummaryCodec.text;
import static dev.agora.core.mime.SummaryCodec.when;

import dev.agora.core.mime.PartStructure.Embedded;
import dev.agora.core.mime.PartStructure.Labels;
import dev.agora.core.mime.PartStructure.Place;
import dev.agora.core.wireformat.mime.DispositionRecord;
import dev.agora.core.wireformat.mime.ParameterRecord;
import dev.agora.core.wireformat.mime.PartRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Records of a message's parts; offsets are written as distances, which are small. Pure. */
final class PartCodec {
    private PartCodec() {}

    /** The record of a part that comes after {@code before}: the header around it, or the part before it. */
    static PartRecord written(PartStructure part, int before) {
        Place place = part.place();
        PartRecord.Builder record = PartRecord.newBuilder()
                .setGap(place.headerStart() - before)
                .setHeaderOctets(place.headerEnd() - place.headerStart())
                .setBodyOctets(part.octets())
                .setLines(part.lines());
        if (part.decodedOctets() != part.octets()) {
            record.setDecodedOctets(part.decodedOctets());
        }
        if (!part.type().equals(MediaType.PLAIN)) {
            record.setType(octets(part.type().type() + "/" + part.type().subtype()))
                    .addAllParameters(parameters(part.type().parameters()));
        }
        label(record, part.labels());
        int end = place.headerEnd();
        for (PartStructure child : part.children()) {
            record.addChildren(written(child, end));
            end = child.place().bodyEnd();
        }
        part.embedded()
                .ifPresent(inner -> record.setEmbeddedEnvelope(SummaryCodec.envelope(inner.envelope()))
                        .setEmbedded(written(inner.structure(), place.headerEnd())));
        return record.build();
    }

    private static void label(PartRecord.Builder record, Labels labels) {
        labels.id().ifPresent(id -> record.setId(octets(id)));
        labels.description().ifPresent(description -> record.setDescription(octets(description)));
        if (!labels.encoding().equals(Labels.SEVEN_BIT)) {
            record.setEncoding(octets(labels.encoding()));
        }
        labels.md5().ifPresent(md5 -> record.setMd5(octets(md5)));
        labels.disposition()
                .ifPresent(disposition -> record.setDisposition(DispositionRecord.newBuilder()
                        .setValue(octets(disposition.value()))
                        .addAllParameters(parameters(disposition))));
        labels.language().ifPresent(language -> record.setLanguage(octets(language)));
        labels.location().ifPresent(location -> record.setLocation(octets(location)));
    }

    /** The part that comes after {@code before}, whose header has got {@code prefix} more octets since it was written. */
    static PartStructure read(PartRecord record, int before, int prefix) {
        int start = Math.addExact(before, record.getGap());
        int headerEnd = Math.addExact(start, Math.addExact(prefix, record.getHeaderOctets()));
        Place place = new Place(start, headerEnd, Math.addExact(headerEnd, record.getBodyOctets()));
        List<PartStructure> children = new ArrayList<>();
        int end = headerEnd;
        for (PartRecord child : record.getChildrenList()) {
            PartStructure part = read(child, end, 0);
            children.add(part);
            end = part.place().bodyEnd();
        }
        return new PartStructure(
                place,
                record.getLines(),
                record.hasDecodedOctets() ? record.getDecodedOctets() : record.getBodyOctets(),
                type(record),
                labels(record),
                children,
                record.hasEmbedded()
                        ? Optional.of(new Embedded(
                                SummaryCodec.envelope(record.getEmbeddedEnvelope()),
                                read(record.getEmbedded(), headerEnd, 0)))
                        : Optional.empty());
    }

    private static MediaType type(PartRecord record) {
        if (record.getType().isEmpty()) {
            return MediaType.PLAIN;
        }
        String[] type = text(record.getType()).split("/", 2);
        if (type.length < 2) {
            throw new IllegalArgumentException("a media type without slash: " + type[0]);
        }
        return MediaType.of(type[0], type[1], parameters(record.getParametersList()));
    }

    private static Labels labels(PartRecord record) {
        return new Labels(
                when(record.hasId(), record.getId()),
                when(record.hasDescription(), record.getDescription()),
                record.getEncoding().isEmpty() ? Labels.SEVEN_BIT : text(record.getEncoding()),
                when(record.hasMd5(), record.getMd5()),
                record.hasDisposition()
                        ? Optional.of(new FieldValue(
                                text(record.getDisposition().getValue()),
                                parameters(record.getDisposition().getParametersList())))
                        : Optional.empty(),
                when(record.hasLanguage(), record.getLanguage()),
                when(record.hasLocation(), record.getLocation()));
    }

    private static List<ParameterRecord> parameters(FieldValue field) {
        return field.parameters().entrySet().stream()
                .map(parameter -> ParameterRecord.newBuilder()
                        .setName(octets(parameter.getKey()))
                        .setValue(octets(parameter.getValue()))
                        .build())
                .toList();
    }

    private static Map<String, String> parameters(List<ParameterRecord> records) {
        Map<String, String> parameters = new LinkedHashMap<>();
        records.forEach(record -> parameters.put(text(record.getName()), text(record.getValue())));
        return parameters;
    }
}
