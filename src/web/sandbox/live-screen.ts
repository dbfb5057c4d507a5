/** What the sandbox shows while the user is not stepping. */

import type { ClusterOptions } from '../../analysis/cluster-model/options.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { currentWorkload } from '../../app/run/workload.ts';
import { latestDropCaption } from '../../lessons/captions/stepper/latest-drop.ts';
import { interventionsUpTo } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { blocksWrites } from '../../status/cluster/condition.ts';
import { hasManyNodes } from '../../status/components/nodes.ts';
import { isControlPlaneUp } from '../../status/components/services.ts';
import { formatSpan } from '../../text/span.ts';
import { withAnswer } from './answers/answer-caption.ts';
import { hasShownConsequence } from './answers/emphasis.ts';
import { findLatestAct } from './answers/latest-act.ts';
import { withBackupAndRepair } from './captions/backup-and-repair.ts';
import { withLostWord } from './captions/lost-word.ts';
import { withConsequence } from './clock/consequence-captions.ts';
import { skipLinks } from './clock/pace.ts';
import { loadedDetails } from './details/load-details.ts';
import { type Caption, sandboxCaption } from './sandbox-caption.ts';
import { hasFailure, type ScreenContent } from './sandbox-screen.ts';
import { livePictureOptions, type SandboxState } from './sandbox-state.ts';

interface LiveOptions {
  readonly isTouch: boolean;
  readonly isHome: boolean;
  readonly hasTools: boolean;
  /** A replay answers statements too, and has no field for a word. */
  readonly isReplay?: boolean;
  /** True while a machine is open or a record is selected. */
  readonly isInspecting: boolean;
  /** The protection group that the user has picked or opened among tiles. */
  readonly pickedGroup?: GroupId | null;
}

/** Makes the picture draw what the caption points at, and a control plane that is down. */
function optionsFor(
  { id, subject }: Caption,
  { view }: SandboxState,
  options: ClusterOptions,
): ClusterOptions {
  // The next write would reset a count of acks while the label still says that the quorum is back.
  if (id === 'cluster.writes-resume') return { ...options, countsNodes: true };
  if (id === 'cluster.commit-lost')
    return { ...options, show: [...(options.show ?? []), 'annulled records'] };
  if (!subject?.parts[0]?.startsWith('service:') && isControlPlaneUp(view)) return options;
  const { show = [], hide = [] } = options;
  return {
    ...options,
    show: [...show, 'services'],
    hide: hide.filter((part) => part !== 'services'),
  };
}

const hasSettled = (caption: Caption, state: SandboxState, isShown: boolean): boolean =>
  !caption.subject ||
  // The SQL tab has a reply, and the player may stay paused at it.
  ['act.sql-answered', 'act.sql-open'].includes(caption.id) ||
  (!state.healing && !state.wait && isShown);

/** While the player is paused, a request for the backup has yet to arrive. */
const needsBackup = ({ diagnosis, aftermath }: SandboxState): boolean =>
  blocksWrites(diagnosis) &&
  diagnosis.remedy.action?.act.op === 'restore-volume' &&
  aftermath?.act.op !== 'restore-volume';

const asksForWord = ({ isHome, isReplay }: LiveOptions): boolean => isHome && !isReplay;

const volumeWordsFor = ({ view }: SandboxState) =>
  hasManyNodes(view) ? loadedDetails()?.volumeWords : undefined;

const namedLinks = (state: SandboxState, offersUndo: boolean) => [
  ...(needsBackup(state) ? (['backup'] as const) : []),
  ...(offersUndo ? (['undo'] as const) : []),
];

/** Offers the rest of a link whose opening was stopped. */
function continueLinks(player: RunPlayer): ScreenContent['links'] {
  const toUs = player.lastJump().openedAt?.timeUs ?? 0;
  if (player.state() !== 'paused' || player.edge().timeUs >= toUs) return [];
  return [[`Continue to ${formatSpan(toUs)}`, () => player.continueOpening()]];
}

export function liveScreen(
  player: RunPlayer,
  state: SandboxState,
  options: LiveOptions,
): ScreenContent {
  const { isHome, hasTools, isInspecting, isReplay } = options;
  const breaksRules = player.run().scenario.config.mutations.length > 0;
  const interventions = interventionsUpTo(player.run(), player.position());
  const context = {
    ...state,
    ...options,
    interventions,
    breaksRules,
    isHome: asksForWord(options),
  };
  // Without the tools, statements come from the stepper, which has answered them.
  const latest = findLatestAct(
    player,
    ({ op }: Act) => hasTools || isReplay || !['sql', 'reserve-row'].includes(op),
  );
  const volume = volumeWordsFor(state);
  const usual = withLostWord(sandboxCaption(context), player, context);
  const standing = volume?.withWelcome(usual, state, player.run().scenario) ?? usual;
  const isShown = hasShownConsequence(state, {
    hasLoad: currentWorkload(player).on,
    isHeldUp: blocksWrites(state.diagnosis),
  });
  const answered =
    latestDropCaption(interventions, state.view) ??
    (latest ? withAnswer(standing, latest, context, !isShown && !state.healing) : standing);
  const consequent = withConsequence(answered, state, volume);
  const caption =
    volume?.withPickedGroup(consequent, state, { ...options, level: standing.level, isShown }) ??
    consequent;
  const isSettled = hasSettled(caption, state, isShown);
  const offersUndo = (!!latest || hasFailure(state)) && player.canUndo();
  return {
    moment: state,
    options: optionsFor(caption, state, livePictureOptions(state, isHome && !isInspecting)),
    caption: hasTools ? withBackupAndRepair(caption, context) : caption,
    links: [
      ...continueLinks(player),
      ...(volume?.volumeLinks(player, state, consequent, options.pickedGroup) ?? []),
      ...skipLinks(player, state),
      ...namedLinks(state, offersUndo),
    ],
    steps: null,
    isSettled,
    isQuiet:
      caption === answered &&
      standing.level === 'quiet' &&
      !hasFailure(state) &&
      (isSettled || caption.id === standing.id),
  };
}
