/**
 * The source of a state chart event: the user, a timer, the actor itself, or another kind of actor.
 */
export type EventSender =
  | 'user'
  | 'timer'
  | 'self'
  | 'segment'
  | 'instance'
  | 'node'
  | 'client'
  | 'control'
  | 'application'
  | 'dns'
  | 'network'
  | 'store'
  | 'restored';

type EventsBySender = Readonly<Partial<Record<EventSender, string>>>;

/**
 * The events that each sender can send, separated by spaces and grouped by the receiving state
 * machine. A test checks this table against scripted runs.
 */
const EVENTS_BY_MACHINE: Readonly<Record<string, EventsBySender>> = {
  'storage node': {
    user: 'CRASH RESTORE SLOW NORMAL ISOLATE CONNECT LOSE',
    timer: 'DISK_READY BACKGROUND_READY STARTED',
    // The node resends itself the commands that it received while restarting.
    self: 'SLOW NORMAL ISOLATE CONNECT',
    segment: 'DISK GONE READY',
    control: 'HOST CARRY TAKE_DOWN HEALTH_CHECK',
  },
  segment: {
    user: 'CORRUPT',
    timer:
      'APPLY_NEXT GOSSIP_TICK COALESCE BACK_UP COLLECT SCRUB REPAIR_AGAIN COPY_AGAIN PART_DONE RETIRE_AGAIN',
    self: 'CAUGHT_UP COPIED RETIRED',
    node: 'DISK_DONE FOUND HOST_DOWN HOST_UP JOIN LOST',
    segment:
      'GOSSIP GOSSIP_FILL FETCH_BLOCK BLOCK COPY COPY_PART ASK_MEMBERSHIP REFUSED MEMBERSHIP',
    instance: 'WRITE READ_PAGE RECOVERY_READ TRUNCATE POINTS MEMBERSHIP ASK_MEMBERSHIP',
    control: 'MEMBERSHIP ERASE',
    store: 'STAGED',
  },
  instance: {
    timer:
      'RUN FLUSH OVERDUE SEND_STREAM PROBE PURGE RESEND READY_AGAIN START_OVER TELL_POINTS ASK_AGAIN_TO_GROW WATCH RECOVERY_AGAIN GRACE_OVER TRUNCATION_DONE COMPLETED OPENED HEARTBEAT_DUE REGISTER_DUE FEEDBACK_DUE STREAM_GAP ATTACH_AGAIN FORWARD_DUE PATCH REPLAY_DONE',
    // The initial `HEARTBEAT_DUE` is injected from outside when a run starts, so it is listed under
    // `user`.
    user: 'CRASH RESTORE HEARTBEAT_DUE TERMINATE PATCH',
    segment: 'ACK PAGE READ_REFUSED REFUSED RECOVERY_STATE TRUNCATED ASK_MEMBERSHIP MEMBERSHIP',
    instance:
      'ATTACH ATTACHED RESUMED FALLEN_BEHIND STREAM FEEDBACK FORWARD FORWARDED REPLICA_REMOVED',
    client: 'QUERY',
    // `QUERY` resends a query that was held during a patch or an attach. `CRASH` and `RESTORE`
    // come from `ALTER SYSTEM CRASH`.
    self: 'QUERY CRASH RESTORE',
    control:
      'ROLE TAKE_OVER LAUNCH SHUT_DOWN REJOIN REPLICA_REMOVED ENDPOINT VOLUME_OPENED VOLUME_REFUSED RANGE_RECORDED GEOMETRY MEMBERSHIP',
    application: 'RAW',
  },
  client: {
    user: 'SUBMIT',
    application: 'SUBMIT',
    timer: 'PATIENCE_OVER LOOK_UP SIMULATION READ_TIMEOUT',
    self: 'REPLY',
    instance: 'REPLY',
    restored: 'REPLY',
    control: 'ENDPOINT',
  },
  'control plane': {
    timer:
      'WATCH ASK_AGAIN DEMOTION_DUE GROW_AGAIN ROUND RECONNECTED PATCH_NEXT HOST_MISSED HEALTH_CHECK_DUE',
    user: 'PROMOTE GROW REPLACE PATCH EXTENDED_LOSS CONTROL_DOWN CONTROL_UP HOST_LOST WATCH ADD_INSTANCE REMOVE_INSTANCE SET_TIER ZONE_STATUS',
    segment: 'HOSTED JOINED RECORDED RETIRING',
    node: 'PATCHED HEALTHY',
    instance:
      'REGISTER OPEN_VOLUME RECORD_RANGE VOLUME_READY RESOLVE HEARTBEAT ASK_GEOMETRY SUSPECT ANSWERS',
    client: 'RESOLVE',
    dns: 'DESCRIBE_CLUSTER',
  },
  'object store': { user: 'RESTORE_VOLUME', segment: 'STAGE' },
  'restored volume': { timer: 'BUILD', self: 'READY', client: 'QUERY', store: 'RESTORE' },
  'pooled application': {
    user: 'START',
    timer:
      'NEXT_REQUEST RESUME_REQUEST ACQUIRE_TIMEOUT REPLY_TIMEOUT RECONNECT LIFETIME_OVER MONITOR_HOSTS SEARCH_AGAIN',
    self: 'WRITER_LOST WRITER_FOUND',
    instance: 'REPLY',
    dns: 'DNS_ANSWER',
    network: 'LINK_LOST LINK_RESTORED',
  },
  dns: {
    timer: 'POLL_CONTROL_PLANE PUBLISH_RECORDS',
    client: 'DNS_QUERY',
    control: 'CLUSTER_DESCRIPTION',
  },
  application: {
    user: 'BURST READ_ONCE RESERVE_ROW SET_WORKLOAD RAW',
    timer: 'TICK',
    control: 'REPLICA_REMOVED ENDPOINT',
    instance: 'REPLY',
  },
};

/**
 * Returns the possible senders of an event to a state machine, in table order. The inspector shows
 * the first one.
 */
export function sendersOfEvent(machine: string, event: string): readonly EventSender[] {
  const senders = Object.entries(EVENTS_BY_MACHINE[machine] ?? {}) as readonly (readonly [
    EventSender,
    string,
  ])[];
  return senders
    .filter(([, events]) => events.split(' ').includes(event))
    .map(([sender]) => sender);
}
