/** What the sandbox shows while the user is not stepping. */

import type { ClusterOptions } from '../../analysis/cluster/options.ts';
import { hasTiles } from '../../analysis/cluster/tiles/has-tiles.ts';
import { states } from '../../lessons/captions/cluster/facts.ts';
import { latestDropCaption } from '../../lessons/captions/stepper/latest-drop.ts';
import { isCrashOrIsolation } from '../../scenario/acts/takes-offline.ts';
import { latestWord } from '../../scenario/acts/written-words.ts';
import { interventionsUpTo } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { blocksWrites } from '../../status/cluster/condition.ts';
import { isControlPlaneUp } from '../../status/components/services.ts';
import { formatSpan } from '../../text/time.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { currentWorkload } from '../run/workload.ts';
import { answerOffers } from './answers/answer-caption.ts';
import { hasShownConsequence } from './answers/emphasis.ts';
import { findLatestAct } from './answers/latest-act.ts';
import { automaticRepairAside, backupOrRepairAside, lostWordAside } from './captions/asides.ts';
import { chooseCaption, type Offer } from './captions/choose-caption.ts';
import { stateCandidate } from './captions/state-candidate.ts';
import { consequenceOffers } from './clock/consequence-captions.ts';
import { failoverSkip, skipLinks } from './clock/pace.ts';
import { loadedDetails } from './details/load-details.ts';
import { type Caption, sandboxCaption } from './sandbox-caption.ts';
import { hasFailure, type ScreenContent } from './sandbox-screen.ts';
import { livePictureOptions, type SandboxState } from './sandbox-state.ts';

interface LiveOptions {
  readonly isTouch: boolean;
  readonly isHome: boolean;
  readonly hasTools: boolean;
  /** False in an embed, a tour and a video. */
  readonly hasStrip?: boolean;
  /** A replay answers statements too, and has no field for a word. */
  readonly isReplay?: boolean;
  /** True while a machine is open or a record is selected. */
  readonly isInspecting: boolean;
  /** The protection group that the user has picked or opened among tiles. */
  readonly pickedGroup?: GroupId | null;
}

/** Makes the picture draw what the caption points at, and a control plane that is down. */
function optionsFor(
  caption: Caption,
  { view }: SandboxState,
  options: ClusterOptions,
): ClusterOptions {
  // The next write would reset a count of acks while the label still says that the quorum is back.
  if (states(caption, 'writes-resume')) return { ...options, countsNodes: true };
  // The wait is over, and the label of a replica in zone C needs the stopwatch's place.
  if (states(caption, 'new-replica') && isControlPlaneUp(view))
    return { ...options, stopwatch: null };
  if (states(caption, 'commits-lost'))
    return { ...options, show: [...(options.show ?? []), 'annulled records'] };
  if (!caption.subject?.parts[0]?.startsWith('service:') && isControlPlaneUp(view)) return options;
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
  states(caption, 'sql-reply', 'open-transaction') ||
  (!state.healing &&
    !state.wait &&
    caption.id !== 'repair.copying' &&
    !states(caption, 'first-reads', 'growing') &&
    isShown);

/** While the player is paused, a request for the backup has yet to arrive. */
const needsBackup = ({ diagnosis, aftermath }: SandboxState): boolean =>
  blocksWrites(diagnosis) &&
  diagnosis.remedy.action?.act.op === 'restore-volume' &&
  aftermath?.act.op !== 'restore-volume';

const asksForWord = ({ isHome, isReplay }: LiveOptions): boolean => isHome && !isReplay;

const volumeWordsFor = (player: RunPlayer) =>
  hasTiles(player.run().scenario.config) ? loadedDetails()?.volumeWords : undefined;

const growthOffers = (player: RunPlayer) => volumeWordsFor(player)?.growthOffers(player) ?? [];

/** True from the restart of the only replica until the next act, if a fault of the user's led to it. */
function lackedSecondReplica({ view: { instances }, aftermath }: SandboxState): boolean {
  return (
    !!aftermath?.hasPromoted &&
    isCrashOrIsolation(aftermath.act) &&
    instances.length === 2 &&
    instances.some(({ id, size }) => id === aftermath.writer && !size) &&
    instances.some(({ readShare }) => readShare)
  );
}

const namedLinks = (state: SandboxState, offersUndo: boolean) => [
  ...(lackedSecondReplica(state) ? (['second replica'] as const) : []),
  ...(needsBackup(state) ? (['backup'] as const) : []),
  ...(offersUndo ? (['undo'] as const) : []),
];

/** Offers the rest of a link whose opening was stopped. */
function continueLinks(player: RunPlayer): ScreenContent['links'] {
  const toUs = player.lastJump().openedAt?.timeUs ?? 0;
  if (player.state() !== 'paused' || player.edge().timeUs >= toUs) return [];
  return [[`Continue to ${formatSpan(toUs)}`, () => player.continueOpening()]];
}

/** A read goes to the picked group, which need not have the word. */
function wordToRead(player: RunPlayer, picked: GroupId | null): string | undefined {
  const written = latestWord(player.run(), player.position());
  if (!written || picked === null) return written?.word;
  return volumeWordsFor(player)?.groupOfWord(player, written) === picked ? written.word : undefined;
}

/** After the user has written or read a word, the plain answer would announce the replica anew. */
const addedReplicaOffer = (act?: Act, caption?: Caption): Offer =>
  act?.op === 'add-instance' && caption && { rank: 'answer', caption, yieldsTo: ['trouble'] };

/** The main button skips a failover's waits, except beside the tools, which have one of their own. */
function skipOffers(player: RunPlayer, state: SandboxState, hasTools: boolean) {
  const skipWait = hasTools ? undefined : failoverSkip(player, state);
  return { skipWait, skips: skipWait ? [] : skipLinks(player, state) };
}

export function liveScreen(
  player: RunPlayer,
  state: SandboxState,
  options: LiveOptions,
): ScreenContent {
  const { isHome, hasTools, isInspecting, isReplay, pickedGroup = null } = options;
  const volume = volumeWordsFor(player);
  const breaksRules = player.run().scenario.config.mutations.length > 0;
  const interventions = interventionsUpTo(player.run(), player.position());
  const context = {
    ...state,
    ...options,
    interventions,
    breaksRules,
    isHome: asksForWord(options),
    welcome: (): Caption | undefined => volume?.welcomeCaption(context),
  };
  // Without the tools, statements come from the stepper, which has answered them.
  const latest = findLatestAct(
    player,
    ({ op }: Act) => hasTools || isReplay || !['sql', 'reserve-row'].includes(op),
  );
  const standing = sandboxCaption(context);
  const isShown = hasShownConsequence(state, {
    hasLoad: currentWorkload(player).on,
    isHeldUp: blocksWrites(state.diagnosis),
  });
  const { skipWait, skips } = skipOffers(player, state, hasTools);
  const drop = latestDropCaption(interventions, state.view);
  const added = loadedDetails()?.presentNewReplica(player, state);
  const caption = chooseCaption([
    drop && { rank: 'dropped message', caption: drop },
    addedReplicaOffer(latest?.act, added?.caption),
    ...(latest ? answerOffers(standing, latest, context, !isShown && !state.healing) : []),
    volume?.pickedGroupCandidate(context, pickedGroup, isShown),
    ...growthOffers(player),
    ...consequenceOffers(state, {
      volume,
      prompt: standing.prompt,
      newReplica: added?.caption,
    }),
    stateCandidate(standing, context),
    lostWordAside(player, context),
    hasTools && backupOrRepairAside(context),
    context.isHome && automaticRepairAside(state, skips[0]?.[0]),
  ]);
  const isSettled = hasSettled(caption, state, isShown);
  const offersUndo = (!!latest || hasFailure(state)) && player.canUndo();
  return {
    moment: state,
    options: optionsFor(caption, state, {
      ...livePictureOptions(state, isHome && !isInspecting, options.hasStrip),
      sharesStorage: state.view.instances.flatMap(({ id }) =>
        states(caption, `shared with ${id}`) ? id : [],
      ),
    }),
    caption,
    links: [
      ...continueLinks(player),
      ...(volume?.volumeLinks(player, state, skips) ?? skips),
      ...namedLinks(state, offersUndo),
    ],
    steps: null,
    skipWait,
    word: wordToRead(player, pickedGroup),
    ...(added &&
      !state.aftermath?.hasLaterRequest && { readsFrom: added.id, offersReadBack: true }),
    isSettled,
    isQuiet:
      states(standing, 'quiet') &&
      !states(caption, 'background-work', 'picked-group') &&
      !hasFailure(state) &&
      (isSettled || states(caption, 'quiet')),
  };
}
