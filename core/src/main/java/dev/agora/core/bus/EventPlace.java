package dev.agora.core.bus;

import dev.agora.core.model.NodeId;

/**
 * The origin, frame sequence and publishing time of a received event.
 *
 * @param origin the node that published it
 * @param sequence sequence number of its frame
 * @param publishedMillis when that node published it, by its own clock; 0 when the frame does not say
 */
public record EventPlace(NodeId origin, long sequence, long publishedMillis) {}
