import type { ClusterView, GroupView, QuorumMeterView } from '../../../sim/aurora/view/view.ts';
import type { RecoveryView } from '../../../sim/aurora/volume/control-views.ts';
import { isDownOrDestroyed } from '../../../status/components/nodes.ts';

type MeterState = QuorumMeterView['slots'][number]['state'];

/** One member's sector: what it has of the record, and whether its place changes hands. */
export interface MemberSector {
  readonly slot: QuorumMeterView['slots'][number]['slot'];
  readonly member: string;
  /** Struck: its zone was given up, and its place counts no more. */
  readonly state: MeterState | 'struck';
  readonly role: 'settled' | 'old' | 'new';
}

/** One part of a quorum expression, as the hexagon that has to be sealed. */
export interface QuorumSetStatus {
  /** How it is joined to the one before. */
  readonly operator: 'and' | 'or' | null;
  readonly members: readonly string[];
  readonly sectors: readonly MemberSector[];
  readonly acked: number;
  /** So many have to say so; null where the part is an expression itself. */
  readonly needed: number | null;
  readonly hasQuorum: boolean;
}

type QuorumExpression = GroupView['write'];

/** The outermost parts of an expression, in reading order. */
function topLevelOperands(
  quorum: QuorumExpression,
): readonly (readonly [QuorumSetStatus['operator'], QuorumExpression])[] {
  if ('k' in quorum) return [[null, quorum]];
  const [operator, operands] =
    'and' in quorum ? (['and', quorum.and] as const) : (['or', quorum.or] as const);
  return operands.map((operand, k) => [k === 0 ? null : operator, operand] as const);
}

/** Whether these members satisfy an expression. */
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

/** Which part a member takes in a change of its place. */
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
  // Who had answered and has no power any more: what it made safe stays so, but it counts no longer.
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

/** The group at hand: the focused one, or the one written last. */
export function focusedGroup(view: ClusterView, focus: number | 'all'): GroupView | null {
  if (focus !== 'all') return view.groups[focus] ?? null;
  return view.groups.reduce<GroupView | null>(
    (newest, group) => (newest && newest.tail >= group.tail ? newest : group),
    null,
  );
}

/** The newest record's write quorum, part by part. */
export const writeQuorumSets = (
  group: GroupView,
  meter: QuorumMeterView,
): readonly QuorumSetStatus[] => evaluateQuorumSets(group, group.write, meter.slots);

/** Who has answered the present question of a recovery, against the quorum that it needs. */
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
