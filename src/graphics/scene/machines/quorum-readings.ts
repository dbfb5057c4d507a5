import type { ClusterView, GroupView, QuorumMeterView } from '../../../sim/aurora/view/view.ts';
import type { RecoveryView } from '../../../sim/aurora/volume/view-change.ts';
import { isDownOrDestroyed } from '../../../status/components/machines.ts';

type MeterState = QuorumMeterView['slots'][number]['state'];

/** One member's sector: what it has of the record, and whether its place changes hands. */
export interface MemberSector {
  readonly slot: QuorumMeterView['slots'][number]['slot'];
  readonly member: string;
  /** Struck: its zone was given up, and its place counts no more. */
  readonly state: MeterState | 'struck';
  readonly part: 'settled' | 'old' | 'new';
}

/** One part of a quorum expression, as the hexagon that has to be sealed. */
export interface QuorumReading {
  /** How it is joined to the one before. */
  readonly joiner: 'and' | 'or' | null;
  readonly members: readonly string[];
  readonly sectors: readonly MemberSector[];
  readonly acked: number;
  /** So many have to say so; null where the part is an expression itself. */
  readonly needed: number | null;
  readonly sealed: boolean;
}

type Expression = GroupView['write'];

/** The outermost parts of an expression, in reading order. */
function partsOf(quorum: Expression): readonly (readonly [QuorumReading['joiner'], Expression])[] {
  if ('k' in quorum) return [[null, quorum]];
  const [operator, parts] =
    'and' in quorum ? (['and', quorum.and] as const) : (['or', quorum.or] as const);
  return parts.map((part, k) => [k === 0 ? null : operator, part] as const);
}

/** Whether these members satisfy an expression. */
function isMet(quorum: Expression, has: ReadonlySet<string>): boolean {
  if ('k' in quorum) return quorum.of.filter((member) => has.has(member)).length >= quorum.k;
  return 'and' in quorum
    ? quorum.and.every((part) => isMet(part, has))
    : quorum.or.some((part) => isMet(part, has));
}

function membersIn(quorum: Expression): readonly string[] {
  if ('k' in quorum) return quorum.of;
  return [...new Set(('and' in quorum ? quorum.and : quorum.or).flatMap(membersIn))];
}

/** Which part a member takes in a change of its place. */
function partOf({ places }: GroupView, member: string): MemberSector['part'] {
  if (places.some(({ replacement }) => replacement?.member === member)) return 'new';
  const place = places.find((place) => place.member === member);
  return place?.replacement ? 'old' : 'settled';
}

type MemberAckState = Omit<QuorumMeterView['slots'][number], 'host'>;

function readings(group: GroupView, quorum: Expression, all: readonly MemberAckState[]) {
  const has = new Set(all.filter(({ state }) => state === 'acked').map(({ member }) => member));
  // Who had answered and has no power any more: what it made safe stays so, but it counts no longer.
  const left = new Set(group.segments.filter(isDownOrDestroyed).map(({ member }) => member));
  const stateNow = ({ member, state }: MemberAckState): MeterState =>
    state === 'acked' && left.has(member) ? 'down' : state;
  return partsOf(quorum).map(([joiner, part]): QuorumReading => {
    const members = membersIn(part);
    const sectors = all.flatMap((ackState): readonly MemberSector[] => {
      const struck = group.places.some(
        ({ member, struck }) => struck && member === ackState.member,
      );
      if (!struck && !members.includes(ackState.member)) return [];
      return [
        {
          ...ackState,
          state: struck ? 'struck' : stateNow(ackState),
          part: partOf(group, ackState.member),
        },
      ];
    });
    return {
      joiner,
      members,
      sectors,
      acked: members.filter((member) => has.has(member) && !left.has(member)).length,
      needed: 'k' in part ? part.k : null,
      sealed: isMet(part, has),
    };
  });
}

/** The group at hand: the focused one, or the one written last. */
export function meteredGroup(view: ClusterView, focus: number | 'all'): GroupView | null {
  if (focus !== 'all') return view.groups[focus] ?? null;
  return view.groups.reduce<GroupView | null>(
    (newest, group) => (newest && newest.tail >= group.tail ? newest : group),
    null,
  );
}

/** The newest record's write quorum, part by part. */
export const readingsOf = (group: GroupView, meter: QuorumMeterView): readonly QuorumReading[] =>
  readings(group, group.write, meter.slots);

/** Who has answered the present question of a recovery, against the quorum that it needs. */
export function recoveryQuorumSets(
  group: GroupView,
  recovery: RecoveryView,
): readonly QuorumReading[] {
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
  return readings(group, recovery.phase === 'polling' ? group.read : group.write, ackStates);
}
