import type { ClusterView, GroupView, QuorumMeterView } from '../../../sim/aurora/view/view.ts';
import type { RecoveryView } from '../../../sim/aurora/volume/control-views.ts';
import { isDownOrDestroyed } from '../../../status/components/nodes.ts';

type MeterState = QuorumMeterView['slots'][number]['state'];

/**
 * One member's sector of the quorum hexagon: its ack state, and its role in any membership change.
 */
export interface MemberSector {
  readonly slot: QuorumMeterView['slots'][number]['slot'];
  readonly member: string;
  /**
   * `struck` means that the member's AZ was dropped from the quorum, so its slot does not count.
   */
  readonly state: MeterState | 'struck';
  readonly role: 'settled' | 'old' | 'new';
}

/**
 * The state of one top-level operand of a quorum expression. Each operand is drawn as one hexagon.
 */
export interface QuorumSetStatus {
  /** The operator that joins this set to the previous one, or null for the first set. */
  readonly operator: 'and' | 'or' | null;
  readonly members: readonly string[];
  readonly sectors: readonly MemberSector[];
  readonly acked: number;
  /** The number of acks required, or null if the operand is itself a compound expression. */
  readonly needed: number | null;
  readonly hasQuorum: boolean;
}

type QuorumExpression = GroupView['write'];

/**
 * Returns the top-level operands of a quorum expression in order, each with the operator that
 * precedes it.
 */
function topLevelOperands(
  quorum: QuorumExpression,
): readonly (readonly [QuorumSetStatus['operator'], QuorumExpression])[] {
  if ('k' in quorum) return [[null, quorum]];
  const [operator, operands] =
    'and' in quorum ? (['and', quorum.and] as const) : (['or', quorum.or] as const);
  return operands.map((operand, k) => [k === 0 ? null : operator, operand] as const);
}

/** True if the members that have acknowledged satisfy the quorum expression. */
function isSatisfied(quorum: QuorumExpression, ackedMembers: ReadonlySet<string>): boolean {
  if ('k' in quorum)
    return quorum.of.filter((member) => ackedMembers.has(member)).length >= quorum.k;
  return 'and' in quorum
    ? quorum.and.every((operand) => isSatisfied(operand, ackedMembers))
    : quorum.or.some((operand) => isSatisfied(operand, ackedMembers));
}

function membersIn(quorum: QuorumExpression): readonly string[] {
  if ('k' in quorum) return quorum.of;
  return [...new Set(('and' in quorum ? quorum.and : quorum.or).flatMap(membersIn))];
}

/**
 * Returns whether the member is a replacement (`new`), is being replaced (`old`), or neither
 * (`settled`).
 */
function replacementRoleOf({ places }: GroupView, member: string): MemberSector['role'] {
  if (places.some(({ replacement }) => replacement?.member === member)) return 'new';
  const place = places.find((place) => place.member === member);
  return place?.replacement ? 'old' : 'settled';
}

type MemberAckState = Omit<QuorumMeterView['slots'][number], 'host'>;

function evaluateQuorumSets(
  group: GroupView,
  quorum: QuorumExpression,
  ackStates: readonly MemberAckState[],
) {
  const ackedMembers = new Set(
    ackStates.filter(({ state }) => state === 'acked').map(({ member }) => member),
  );
  // A member that acknowledged and then went down is left out of the displayed count. It still
  // counts for `hasQuorum`, because the record stays durable.
  const downMembers = new Set(group.segments.filter(isDownOrDestroyed).map(({ member }) => member));
  const currentState = ({ member, state }: MemberAckState): MeterState =>
    state === 'acked' && downMembers.has(member) ? 'down' : state;
  return topLevelOperands(quorum).map(([operator, operand]): QuorumSetStatus => {
    const members = membersIn(operand);
    const sectors = ackStates.flatMap((ackState): readonly MemberSector[] => {
      const struck = group.places.some(
        ({ member, struck }) => struck && member === ackState.member,
      );
      if (!struck && !members.includes(ackState.member)) return [];
      return [
        {
          ...ackState,
          state: struck ? 'struck' : currentState(ackState),
          role: replacementRoleOf(group, ackState.member),
        },
      ];
    });
    return {
      operator,
      members,
      sectors,
      acked: members.filter((member) => ackedMembers.has(member) && !downMembers.has(member))
        .length,
      needed: 'k' in operand ? operand.k : null,
      hasQuorum: isSatisfied(operand, ackedMembers),
    };
  });
}

/** Returns the focused protection group, or the most recently written one if `focus` is `all`. */
export function focusedGroup(view: ClusterView, focus: number | 'all'): GroupView | null {
  if (focus !== 'all') return view.groups[focus] ?? null;
  return view.groups.reduce<GroupView | null>(
    (newest, group) => (newest && newest.tail >= group.tail ? newest : group),
    null,
  );
}

/** Returns the state of each write quorum set for the group's latest record. */
export const writeQuorumSets = (
  group: GroupView,
  meter: QuorumMeterView,
): readonly QuorumSetStatus[] => evaluateQuorumSets(group, group.write, meter.slots);

/**
 * Returns the state of each quorum set for the current recovery phase. Polling needs a read quorum,
 * and the other phases need a write quorum.
 */
export function recoveryQuorumSets(
  group: GroupView,
  recovery: RecoveryView,
): readonly QuorumSetStatus[] {
  const groupRecovery = recovery.groups.find(({ id }) => id === group.id);
  const ackStates = group.segments.map((segment): MemberAckState => {
    const { id, slot, member } = segment;
    const hasResponded = groupRecovery?.answered.includes(id) ?? false;
    return {
      slot,
      member,
      state: hasResponded ? 'acked' : isDownOrDestroyed(segment) ? 'down' : 'sent',
    };
  });
  return evaluateQuorumSets(
    group,
    recovery.phase === 'polling' ? group.read : group.write,
    ackStates,
  );
}
