import type { ClusterOptions, ClusterSource } from '../../analysis/cluster/options.ts';
import { hasTiles } from '../../analysis/cluster/tiles/has-tiles.ts';
import { type HealingHistory, readHealingHistory } from '../../analysis/healing/healing-history.ts';
import { UNEXPLAINED } from '../../lessons/captions/library/step.ts';
import type { Run } from '../../scenario/run.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Diagnosis } from '../../status/cluster/condition.ts';
import { blockingGroupId, troubledGroupId } from '../../status/cluster/status-group.ts';
import { hostOf, lastWrittenGroupId } from '../../status/components/groups.ts';
import { isActiveWriter } from '../../status/components/nodes.ts';
import { type RepairOutlook, repairOutlook } from '../../status/components/repair-outlook.ts';
import { laggingSegments } from '../../status/components/segment-lag.ts';
import { formatCount } from '../../text/format.ts';
import { currentRepairSettings } from '../run/repair-settings.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { statusPeriodMs } from '../run/workload.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';
import { groupOrFirst } from '../selectors/segments.ts';
import { type Aftermath, readAftermath } from './healing/aftermath.ts';
import { currentPhase, type Phase } from './healing/healing-phase.ts';
import { isRepairWait, type WaitContext } from './healing/long-wait.ts';

export interface SandboxState extends ClusterSource, Phase {
  readonly diagnosis: Diagnosis;
  readonly aftermath: Aftermath | null;
  readonly repair: RepairOutlook;
  readonly waitContext: WaitContext;
  readonly healingHistory: HealingHistory;
}

/**
 * Derives the sandbox's state. If `requestedGroup` is null, it shows the protection group that
 * blocks writes, or one that is catching up or has lost nodes, or else the most recently written one.
 */
export function deriveSandboxState(
  player: RunPlayer,
  requestedGroup: GroupId | null = null,
): SandboxState {
  const view = player.view();
  const catchingUp = view.groups.find(
    (each) =>
      laggingSegments(each).length > 0 || each.places.some(({ replacement }) => replacement),
  );
  // Tiles mark every troubled group by themselves.
  const troubled = hasTiles(player.run().scenario.config)
    ? view.volume.blockingRecord?.group
    : (blockingGroupId(view) ?? catchingUp?.id ?? troubledGroupId(view));
  const automatic = troubled ?? lastWrittenGroupId(view);
  const group = groupOrFirst(view, requestedGroup ?? automatic);
  const { write: latest, page, lastAccepted } = player.lifecycles();
  // If the picture turned to a refused write's row, a failover would seem to erase the last value.
  const write = lastAccepted ?? latest;
  const healingHistory = readHealingHistory(view, player.eventsNewestFirst());
  const aftermath = readAftermath(player);
  const settings = currentRepairSettings(player);
  const { deployment } = player.run().scenario.config;
  const staleDnsUs = deployment ? deployment.dnsDelayUs + deployment.dnsTtlUs : 0;
  const { act, launching = [] } = aftermath ?? {};
  const waitContext = { act, launching, request: player.skipRequest(), settings, staleDnsUs };
  const { healing, wait } = currentPhase(view, healingHistory, waitContext);
  return {
    view,
    group,
    write,
    // No caption explains the pages that a recovery reads for itself.
    page: healing?.kind === 'recovery' || healing?.kind === 'reconnecting' ? null : page,
    diagnosis: diagnosePlayer(player),
    healing,
    wait,
    waitContext,
    aftermath,
    repair: repairOutlook(view, settings),
    healingHistory,
    eventsNewestFirst: () => player.eventsNewestFirst(),
    inspect: (read) => player.inspect(read),
  };
}

/** The pacer and the picture both need the state after each event, so it is derived once. */
export class SandboxStateCache {
  readonly #player: RunPlayer;
  #latest: {
    readonly run: Run;
    readonly group: GroupId | null;
    readonly state: SandboxState;
  } | null = null;

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  read(group: GroupId | null): SandboxState {
    const player = this.#player;
    if (
      this.#latest?.state.view !== player.view() ||
      this.#latest.group !== group ||
      this.#latest.state.waitContext.request !== player.skipRequest()
    )
      this.#latest = {
        run: player.run(),
        group,
        state: deriveSandboxState(player, group),
      };
    return this.#latest.state;
  }

  /** True if nothing was under way at the last refresh, and the user has not acted or jumped since. */
  wasJustSteady(): boolean {
    const player = this.#player;
    if (this.#latest?.run !== player.run()) return false;
    const { view, healing, wait } = this.#latest.state;
    const playedMs = (1_000 * (player.shownUs() - view.timeUs)) / player.rateUs();
    const isRecent = playedMs >= 0 && playedMs < 2 * statusPeriodMs(player);
    return isRecent && !healing && !wait && !view.volume.blockingRecord && !player.skipRequest();
  }
}

/** Returns what the picture shows and hides while the user is not stepping. */
export function livePictureOptions(
  { view, group, healing, wait, aftermath, healingHistory, inspect }: SandboxState,
  isForNewcomer = false,
  hasStrip = true,
): ClusterOptions {
  const isMember = (id: string): boolean => group.segments.some((segment) => segment.id === id);
  const catchUps = healingHistory.catchUps.filter(({ segment }) => isMember(segment));
  const copies = catchUps.flatMap(({ segment, transfer, isComplete }) => {
    if (!transfer || isComplete || !isMember(transfer.peer)) return [];
    const from = hostOf(group, transfer.peer);
    const contents = transfer.hasPages ? 'pages' : formatCount(transfer.recordCount, 'record');
    return { from, to: hostOf(group, segment), label: `${contents} from ${from}` };
  });
  const { config } = inspect(({ network }) => network.cluster);
  // With a few groups or raw records, captions name LSNs.
  const isPlain =
    isForNewcomer && (view.groups.length === 1 || hasTiles(config)) && config.source !== 'records';
  // The strip times a failover by its phases.
  const isFailover =
    aftermath?.hasRecovered || !!view.control.failover || !view.instances.some(isActiveWriter);
  const isTimed =
    isFailover && hasStrip
      ? isRepairWait(wait) || aftermath?.repairs.length
      : healing || wait || aftermath?.isDelayed;
  const stopwatch = aftermath && isTimed ? aftermath.stopwatch : null;
  const unexplained = UNEXPLAINED.filter(
    (part) => part !== 'replica stream' && (part !== 'services' || healing?.kind !== 'detecting'),
  );
  return {
    show: ['replica activity', 'read load'],
    hide: isPlain ? unexplained : ['recovery details'],
    catchUps,
    copies,
    stopwatch,
  };
}
