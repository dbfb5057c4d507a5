import { describeClusterStatus } from '../../../lessons/captions/cluster/cluster-status.ts';
import { ACTION_PROVIDERS } from '../../../scenario/acts/acts.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { findRunMismatches } from '../../../web/questions/caption-claims/run-checks.testkit.ts';
import { driveSandbox } from '../stepping.testkit.ts';

/** Two lines on a phone. */
const MAX_HEADLINE_LENGTH = 64;

/** Returns every act that a provider offers for some part of the cluster. */
export function offeredActs(view: ClusterView): readonly Act[] {
  const entities = [
    ...view.hosts.map(({ id }) => [id, 'node']),
    ...view.instances.map(({ id, role }) => [id, 'instance', role]),
    ...view.zones.map(({ az }) => [az, 'zone']),
    [view.groups[0]!.segments[0]!.id, 'segment'],
    ['control', 'control'],
    ['S3', 'S3'],
  ];
  return ACTION_PROVIDERS.flatMap(({ targets, action }) =>
    entities.flatMap(
      ([id, ...kinds]) =>
        (targets.some((kind) => kinds.includes(kind)) && action(view, id!)?.act) || [],
    ),
  );
}

export function openSandbox(run: Run = createHomeRun(), at = HOME_START_POSITION) {
  const screen = driveSandbox(run, at);
  const { player, presenter } = screen;
  return {
    ...screen,
    caption: () => presenter.screen().caption,
    async act(...acts: readonly Act[]) {
      for (const act of acts) await presenter.controls.act(act);
    },
    async wait(us: number) {
      player.seek(endOfInstant(player.position().timeUs + us));
      await player.settled();
    },
    /**
     * Checks the caption against the run, and that no answer hides the diagnosis.
     */
    problems(): readonly string[] {
      const { caption, moment } = presenter.screen();
      const { id, headline, detail, claim, subject } = caption;
      const text = `${headline} ${detail}`;
      const status = player.inspect(({ network }) => describeClusterStatus(moment.view, network));
      const isWelcome = /healthy|other-quorum|broken-rule/.test(id);
      const hasActed = player.inspect(({ applied }) => applied > 0);
      return [
        ...findRunMismatches(claim, { ...moment, run: player.run() }),
        isWelcome && (hasActed || status) && 'the welcome stands',
        !isWelcome && !subject?.parts.length && 'no subject',
        !text.includes(subject?.phrase ?? '') && 'the phrase is missing',
        status?.blocksWrites && /writes continue|do not wait/i.test(text) && status.headline,
        /undefined|null|NaN|segment/.test(text) && 'a wrong word',
        id !== 'cluster.record-waits' && headline.length > MAX_HEADLINE_LENGTH && 'too long',
      ].flatMap((problem) => (problem ? `${problem} in ${id}: ${text}` : []));
    },
  };
}
