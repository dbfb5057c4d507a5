/**
 * Protobuf field numbers and enum values, as published in the protos/perfetto/trace directory of
 * Perfetto's repository.
 */
export const TRACE_FIELD = { packet: 1 };
export const PACKET_FIELD = { timestamp: 8, sequence: 10, trackEvent: 11, trackDescriptor: 60 };
export const TRACK_DESCRIPTOR_FIELD = {
  uuid: 1,
  name: 2,
  parent: 5,
  counter: 8,
  childOrdering: 11,
  rank: 12,
  description: 14,
};
export const CHILD_ORDERING_EXPLICIT = 3;
export const COUNTER_DESCRIPTOR_FIELD = { unitName: 6 };
export const TRACK_EVENT_FIELD = {
  annotation: 4,
  type: 9,
  track: 11,
  name: 23,
  value: 30,
  flow: 47,
  terminatingFlow: 48,
};
export const TRACK_EVENT_TYPE = { begin: 1, end: 2, instant: 3, counter: 4 };
export const DEBUG_ANNOTATION_FIELD = { text: 6, name: 10 };
