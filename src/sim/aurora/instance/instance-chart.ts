import { setup } from 'xstate';
import type { RunSessionTimer } from '../../database/turn.ts';
import { protocolActions, ruleAction } from '../../engine/charts/step.ts';
import type { Delivery } from '../../engine/effect.ts';
import type { SignalDelivery } from '../../engine/signal.ts';
import type { Overdue } from '../access/page-fetch.ts';
import type {
  Ack,
  Attach,
  Attached,
  FallenBehind,
  Feedback,
  Query,
  Raw,
  ReadPageResponse,
  ReadRefused,
  Refused,
  Resumed,
  Stream,
} from '../messages/messages.ts';
import type { Crash } from '../messages/messages-faults.ts';
import type { Forward, ForwardDue, Forwarded } from '../messages/messages-forwarding.ts';
import type { GeometryIs } from '../messages/messages-growth.ts';
import type { MembershipIs, MembershipRequest } from '../messages/messages-membership.ts';
import type {
  Endpoint,
  Launch,
  RangeRecorded,
  RecoveryState,
  Role,
  TakeOver,
  Truncated,
  VolumeOpened,
  VolumeRefused,
} from '../messages/recovery-messages.ts';
import { complete, completeAgain, stored, truncatedLate } from '../recovery/recovery-complete.ts';
import {
  onVolumeReadyAcked,
  opened,
  readUndo,
  readyAgain,
  undoPageArrived,
} from '../recovery/recovery-open.ts';
import {
  decide,
  membersChanged,
  onRecoveryReadResponse,
  pollAgain,
} from '../recovery/recovery-poll.ts';
import { rangeRecorded, truncateAgain, truncated } from '../recovery/recovery-truncate.ts';
import { newReplica, type ReplicaInput } from '../replica/replica.ts';
import { lazyReplicaForwarding } from '../replica/replica-forwarding.ts';
import * as reader from '../replica/replica-sessions.ts';
import {
  attached,
  receiveStream,
  requestStreamAttach,
  sendFeedback,
} from '../replica/replica-stream.ts';
import { newWriter, type Writer, type WriterInput } from '../writer/writer.ts';
import { acknowledge } from '../writer/writer-acks.ts';
import { lazyWriterForwarding } from '../writer/writer-forwarding.ts';
import { lazyWriterGrowth } from '../writer/writer-geometry.ts';
import { flush } from '../writer/writer-issue.ts';
import { adoptMembership, refresh } from '../writer/writer-membership.ts';
import { sendPointsToIdleGroups } from '../writer/writer-points.ts';
import * as writer from '../writer/writer-reads.ts';
import { resend } from '../writer/writer-resend.ts';
import type { Flush } from '../writer/writer-sender.ts';
import { issueRaw, purge, runStatement, startStatement } from '../writer/writer-sessions.ts';
import { attach, heed, probe, sendStream } from '../writer/writer-stream.ts';
import { watch } from '../writer/writer-suspects.ts';
import { beat } from './heartbeat.ts';
import { asReplica, asWriter, type Instance } from './instance.ts';
import {
  epochIn,
  fallOut,
  fence,
  followEndpoint,
  followStream,
  keepEarly,
  type News,
} from './instance-fence.ts';
import {
  becomeReader,
  crash,
  launch,
  refuse,
  register,
  restart,
  standBack,
} from './instance-life.ts';
import { followMembership, onMembershipRequest } from './instance-membership.ts';
import { lazyInstancePatching, mindingPatch } from './patching.ts';
import { claimAgain, recoverInPlace, takeOver, volumeOpened } from './recovery-claim.ts';
import { onReplicaConnection, refuseAndClose } from './replica-connections.ts';
import { fallBehind, resumed } from './replica-resume.ts';
import { orSystem } from './system-statements.ts';

type InstanceEvent =
  | Delivery<Ack>
  | Delivery<Query>
  | Delivery<Forward>
  | Delivery<Forwarded>
  | Delivery<ForwardDue>
  | Delivery<RunSessionTimer>
  | Delivery<Raw>
  | Delivery<Flush>
  | Delivery<ReadPageResponse>
  | Delivery<ReadRefused>
  | Delivery<Overdue>
  | Delivery<Feedback>
  | Delivery<Attach>
  | Delivery<Stream>
  | Delivery<Attached>
  | Delivery<Resumed>
  | Delivery<FallenBehind>
  | Delivery<Refused>
  | Delivery<Role>
  | Delivery<TakeOver>
  | Delivery<Launch>
  | Delivery<Endpoint>
  | Delivery<VolumeOpened>
  | Delivery<VolumeRefused>
  | Delivery<RecoveryState>
  | Delivery<RangeRecorded>
  | Delivery<Truncated>
  | SignalDelivery<'SEND_STREAM' | 'PURGE' | 'PROBE' | 'RESEND' | 'READY_AGAIN' | 'START_OVER'>
  | Delivery<GeometryIs>
  | Delivery<MembershipIs>
  | Delivery<MembershipRequest>
  | SignalDelivery<'TELL_POINTS' | 'ASK_AGAIN_TO_GROW' | 'WATCH'>
  | SignalDelivery<'RECOVERY_AGAIN' | 'GRACE_OVER' | 'TRUNCATION_DONE' | 'COMPLETED' | 'OPENED'>
  | SignalDelivery<'HEARTBEAT_DUE' | 'REGISTER_DUE' | 'PATCH'>
  | SignalDelivery<'FEEDBACK_DUE' | 'STREAM_GAP' | 'ATTACH_AGAIN' | 'RESTORE'>
  | Delivery<Crash>;

/** Storage has collected what this reader still reads: its read point has not counted for a while. */
const isBelowFloor = ({ event }: { readonly event: InstanceEvent }): boolean =>
  (event as Delivery<ReadRefused>).message.reason === 'below-floor';

/** That a message is of a newer volume epoch than this instance knows. */
const isNews = ({ context, event }: { context: Instance; event: InstanceEvent }): boolean =>
  epochIn(event as News) > context.epoch;

/** That an answer of the control plane is for this start of the instance, not for an earlier one. */
const isForThisBoot = ({ context, event }: { context: Instance; event: InstanceEvent }): boolean =>
  (event as Delivery<Role | VolumeOpened | VolumeRefused>).message.boot === context.boot;

const isTheWriter = (args: { context: Instance; event: InstanceEvent }): boolean =>
  isForThisBoot(args) && (args.event as Delivery<Role>).message.writer === args.context.id;

const isNotOlder = ({ context, event }: { context: Instance; event: InstanceEvent }): boolean =>
  (event as Delivery<Attached | Resumed | FallenBehind>).message.epoch >= context.epoch;

/** That the endpoint leads to another writer than the one this reader tries to attach to. */
const leadsElsewhere = ({
  context,
  event,
}: {
  context: Instance;
  event: InstanceEvent;
}): boolean => {
  const { writer, epoch } = (event as Delivery<Endpoint>).message;
  if (context.role !== 'replica' || writer === context.id) return false;
  return epoch > context.epoch || (epoch === context.epoch && writer !== context.writer);
};

/** That no transaction is open: the instant that a patch waits for. */
const isQuiet = ({ context }: { context: Instance }): boolean =>
  lazyInstancePatching.module.isQuiet(context as Writer);
const spool = (instance: Instance, delivery: Delivery) =>
  lazyInstancePatching.module.spool(instance as Writer, delivery);
const retryPatchLater = asWriter((instance, delivery) =>
  lazyInstancePatching.module.retryPatchLater(instance, delivery),
);

/** What happens to an instance in every state in which its process runs. */
const RUNNING = {
  HEARTBEAT_DUE: { actions: ruleAction(beat) },
  CRASH: { target: 'down', actions: ruleAction(mindingPatch(crash)) },
} as const;

/** Rules of write forwarding, which are brought later. */
const takeRequest = asWriter<Delivery<Forward>>((...args) =>
  lazyWriterForwarding.module.takeRequest(...args),
);
const expire = asWriter<Delivery<ForwardDue>>((...args) =>
  lazyWriterForwarding.module.expire(...args),
);
const onForwardResponse = asReplica<Delivery<Forwarded>>((...args) =>
  lazyReplicaForwarding.module.onForwardResponse(...args),
);
const goOn = asReplica<Delivery<ForwardDue>>((...args) =>
  lazyReplicaForwarding.module.goOn(...args),
);
const waitOn = asReplica<Delivery<ForwardDue>>((...args) =>
  lazyReplicaForwarding.module.waitOn(...args),
);

/** While a writer works, it may learn that it was replaced. */
const FENCED = {
  guard: isNews,
  target: 'fenced',
  actions: ruleAction(mindingPatch(fence)),
} as const;

/** Open for writing: all of it is the writer's work, but for the news that it was replaced. */
const OPEN = {
  on: {
    ...RUNNING,
    QUERY: { actions: ruleAction(orSystem(asWriter(startStatement))) },
    RUN: { actions: ruleAction(asWriter(runStatement)) },
    RAW: { actions: ruleAction(asWriter(issueRaw)) },
    FLUSH: { actions: ruleAction(asWriter(flush)) },
    ACK: { actions: ruleAction(asWriter(acknowledge)) },
    PAGE: { actions: ruleAction(asWriter(writer.pageArrived)) },
    READ_REFUSED: [FENCED, { actions: ruleAction(asWriter(writer.retryPageRead)) }],
    OVERDUE: { actions: ruleAction(asWriter(writer.retryPageRead)) },
    SEND_STREAM: { actions: ruleAction(asWriter(sendStream)) },
    PROBE: { actions: ruleAction(asWriter(probe)) },
    FEEDBACK: { actions: ruleAction(asWriter(heed)) },
    ATTACH: { actions: ruleAction(asWriter(attach)) },
    FORWARD: { actions: ruleAction(takeRequest) },
    FORWARD_DUE: { actions: ruleAction(expire) },
    PURGE: { actions: ruleAction(asWriter(purge)) },
    RESEND: { actions: ruleAction(asWriter(resend)) },
    WATCH: { actions: ruleAction(asWriter(watch)) },
    MEMBERSHIP: { actions: ruleAction(asWriter(adoptMembership)) },
    ASK_MEMBERSHIP: { actions: ruleAction(asWriter(onMembershipRequest)) },
    TELL_POINTS: { actions: ruleAction(asWriter(sendPointsToIdleGroups)) },
    GEOMETRY: { actions: ruleAction(asWriter(lazyWriterGrowth.forward('adoptGeometry'))) },
    ASK_AGAIN_TO_GROW: {
      actions: ruleAction(asWriter(lazyWriterGrowth.forward('retryVolumeGrowth'))),
    },
    READY_AGAIN: { actions: ruleAction(asWriter(readyAgain)) },
    ENDPOINT: [FENCED, { actions: ruleAction(asWriter(onVolumeReadyAcked)) }],
    REFUSED: [FENCED, { actions: ruleAction(asWriter(refresh)) }],
    STREAM: FENCED,
    PATCH: [
      { guard: isQuiet, target: 'restarting', actions: ruleAction(spool) },
      { actions: ruleAction(retryPatchLater) },
    ],
  },
} as const;

/** On its way to open the volume, phase by phase (SIGMOD'17 §4.3, '18 §2.4). */
const RECOVERING = {
  initial: 'claiming',
  on: {
    ...RUNNING,
    QUERY: { actions: ruleAction(mindingPatch(refuse)) },
    REFUSED: [FENCED, { actions: ruleAction(asWriter(refresh)) }],
    MEMBERSHIP: { actions: ruleAction(asWriter(membersChanged)) },
    ASK_MEMBERSHIP: { actions: ruleAction(asWriter(onMembershipRequest)) },
    VOLUME_REFUSED: {
      guard: isForThisBoot,
      target: 'restarting',
      actions: ruleAction(mindingPatch(standBack)),
    },
  },
  states: {
    claiming: {
      on: {
        VOLUME_OPENED: {
          guard: isForThisBoot,
          target: 'polling',
          actions: ruleAction(asWriter(volumeOpened)),
        },
        RECOVERY_AGAIN: { actions: ruleAction(asWriter(claimAgain)) },
      },
    },
    polling: {
      on: {
        RECOVERY_STATE: { actions: ruleAction(asWriter(onRecoveryReadResponse)) },
        RECOVERY_AGAIN: { actions: ruleAction(asWriter(pollAgain)) },
        GRACE_OVER: { target: 'truncating', actions: ruleAction(asWriter(decide)) },
      },
    },
    truncating: {
      on: {
        RANGE_RECORDED: { actions: ruleAction(asWriter(rangeRecorded)) },
        TRUNCATED: { actions: ruleAction(asWriter(truncated)) },
        RECOVERY_AGAIN: { actions: ruleAction(asWriter(truncateAgain)) },
        TRUNCATION_DONE: { target: 'completing', actions: ruleAction(asWriter(complete)) },
      },
    },
    completing: {
      on: {
        ACK: { actions: ruleAction(asWriter(stored)) },
        TRUNCATED: { actions: ruleAction(asWriter(truncatedLate)) },
        RECOVERY_AGAIN: { actions: ruleAction(asWriter(completeAgain)) },
        COMPLETED: { target: 'opening', actions: ruleAction(asWriter(readUndo)) },
      },
    },
    opening: {
      on: {
        PAGE: { actions: ruleAction(asWriter(undoPageArrived)) },
        // It only reads by now: nothing else would tell it.
        READ_REFUSED: [
          { ...FENCED, target: '#instance.fenced' },
          { actions: ruleAction(asWriter(writer.retryPageRead)) },
        ],
        OVERDUE: { actions: ruleAction(asWriter(writer.retryPageRead)) },
        OPENED: { target: '#instance.open', actions: ruleAction(mindingPatch(asWriter(opened))) },
      },
    },
  },
} as const;

/** Reading along with the writer. */
const FOLLOWING = {
  on: {
    ...RUNNING,
    STREAM: [
      { guard: isNews, target: 'attaching', actions: ruleAction(asReplica(followStream)) },
      { actions: ruleAction(asReplica(receiveStream)) },
    ],
    QUERY: {
      actions: ruleAction(asReplica(onReplicaConnection(orSystem(asReplica(reader.startRead))))),
    },
    RUN: { actions: ruleAction(asReplica(reader.runRead)) },
    PAGE: { actions: ruleAction(asReplica(reader.pageArrived)) },
    READ_REFUSED: [
      { guard: isBelowFloor, target: 'attaching', actions: ruleAction(asReplica(fallOut)) },
      { actions: ruleAction(asReplica(reader.retryReplicaPageRead)) },
    ],
    OVERDUE: { actions: ruleAction(asReplica(reader.retryReplicaPageRead)) },
    FEEDBACK_DUE: { actions: ruleAction(asReplica(sendFeedback)) },
    FORWARDED: { actions: ruleAction(onForwardResponse) },
    FORWARD_DUE: { actions: ruleAction(goOn) },
    MEMBERSHIP: { actions: ruleAction(asReplica(followMembership)) },
    ASK_MEMBERSHIP: { actions: ruleAction(asReplica(onMembershipRequest)) },
    STREAM_GAP: { target: 'attaching', actions: ruleAction(asReplica(fallOut)) },
    ENDPOINT: {
      guard: isNews,
      target: 'attaching',
      actions: ruleAction(asReplica(followEndpoint)),
    },
    TAKE_OVER: { target: 'recovering', actions: ruleAction(asReplica(takeOver)) },
  },
} as const;

/** On its way to read along: it asks the writer where to begin. */
const ATTACHING = {
  on: {
    ...RUNNING,
    ATTACHED: {
      guard: isNotOlder,
      target: 'following',
      actions: ruleAction(asReplica(attached)),
    },
    RESUMED: { guard: isNotOlder, target: 'following', actions: ruleAction(asReplica(resumed)) },
    FALLEN_BEHIND: {
      guard: isNotOlder,
      target: 'restarting',
      actions: ruleAction(asReplica(fallBehind)),
    },
    STREAM: { actions: ruleAction(asReplica(keepEarly)) },
    QUERY: { actions: ruleAction(asReplica(refuseAndClose)) },
    MEMBERSHIP: { actions: ruleAction(asReplica(followMembership)) },
    ATTACH_AGAIN: { actions: ruleAction(asReplica(requestStreamAttach)) },
    FORWARDED: { actions: ruleAction(onForwardResponse) },
    FORWARD_DUE: { actions: ruleAction(waitOn) },
    ENDPOINT: { guard: leadsElsewhere, actions: ruleAction(asReplica(followEndpoint)) },
    TAKE_OVER: { target: 'recovering', actions: ruleAction(asReplica(takeOver)) },
  },
} as const;

/**
 * A database instance: open for writing, on its way there, or reading along with the writer; down, or on
 * its way back. There is one chart for all, because the parts they play change; they differ only in how
 * they begin.
 */
const machineFrom = (initial: 'open' | 'following' | 'absent') =>
  setup({
    types: {} as { context: Instance; events: InstanceEvent; input: WriterInput | ReplicaInput },
    actions: protocolActions,
  }).createMachine({
    id: 'instance',
    context: ({ input }) => (input.role === 'writer' ? newWriter(input) : newReplica(input)),
    initial,
    states: {
      open: OPEN,
      recovering: RECOVERING,
      fenced: {
        on: {
          ...RUNNING,
          QUERY: { actions: ruleAction(refuse) },
          START_OVER: { target: 'restarting', actions: ruleAction(restart) },
        },
      },
      following: FOLLOWING,
      attaching: ATTACHING,
      down: {
        on: {
          QUERY: { actions: ruleAction(refuse) },
          RESTORE: { target: 'restarting', actions: ruleAction(restart) },
        },
      },
      restarting: {
        on: {
          ...RUNNING,
          QUERY: { actions: ruleAction(mindingPatch(refuse)) },
          REGISTER_DUE: { actions: ruleAction(register) },
          ROLE: [
            {
              guard: isTheWriter,
              target: 'recovering',
              actions: ruleAction(mindingPatch(recoverInPlace)),
            },
            {
              guard: isForThisBoot,
              target: 'attaching',
              actions: ruleAction(mindingPatch(becomeReader)),
            },
          ],
        },
      },
      absent: {
        on: {
          QUERY: { actions: ruleAction(refuse) },
          TAKE_OVER: { target: 'restarting', actions: ruleAction(launch) },
          LAUNCH: { target: 'restarting', actions: ruleAction(launch) },
        },
      },
    },
  });

/** The instance that has the volume open for writing when a run begins. */
export const writerMachine = machineFrom('open');

/** An instance that begins as a reader. */
export const readerMachine = machineFrom('following');

/** An instance that is started only when the control plane needs one. */
export const absentMachine = machineFrom('absent');
