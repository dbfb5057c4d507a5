/** Chooses the links at the end of the sandbox's caption. */

import { remedyLabel } from '../../analysis/wording/remedy.ts';
import { isOpening } from '../../app/run/opened-after-acts.ts';
import type { HeaderActions } from '../../app/sandbox/header-actions.ts';
import type { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import type { SandboxPresenter } from '../../app/sandbox/sandbox-presenter.ts';
import type { CaptionLink, SandboxScreen } from '../../app/sandbox/sandbox-screen.ts';
import type { ShownState } from '../../app/sandbox/shown-state.ts';
import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { states } from '../../lessons/captions/cluster/facts.ts';
import { suggestBackupRestore } from '../../status/cluster/repair.ts';
import { hasJustArrived, START_LINK_LABEL } from '../frame/arrival.ts';
import { focusMainButton } from '../frame/bar.ts';
import { COMPARE_REPLICAS_LABEL } from '../frame/header.tsx';
import { askForWord } from './bar/sandbox-bar.tsx';

const READ_AGAIN_LABEL = 'Read it again';
export const SECOND_REPLICA_LABEL = 'Try a second replica';

export function captionLinks(
  { links: offered, steps, replayEntry, moment, caption }: SandboxScreen,
  sandbox: SandboxController,
): readonly CaptionLink[] {
  const { presenter, app } = sandbox;
  const links: CaptionLink[] = [];
  if (replayEntry !== undefined) return links;
  if (steps?.action === 'crash') links.push(['Read without a crash', () => readBack(presenter)]);
  if (offered.includes('read again')) links.push([READ_AGAIN_LABEL, () => readAgain(presenter)]);
  links.push(...offered.filter((link) => typeof link !== 'string'));
  const backup = offered.includes('backup') && suggestBackupRestore(moment.view);
  if (backup) links.push([remedyLabel(backup), () => void presenter.controls.act(backup.act)]);
  if (offered.includes('second replica'))
    links.push([SECOND_REPLICA_LABEL, () => trySecondReplica(presenter)]);
  if (offered.includes('undo')) links.push(['Undo', () => void presenter.controls.undo()]);
  // The main button leads to the next part instead.
  else if (steps?.asksForWord && app) links.push([steps.label, () => askForWord(sandbox)]);
  else if (offered.includes('questions') && app)
    links.push(['Open the contents', () => app.openQuestions()]);
  return [...links, ...(app ? onwardLinks({ steps, caption }, app) : [])];
}

const linksByState = new WeakMap<ShownState, readonly CaptionLink[]>();

/** A state keeps its links, because the press that follows one can change what would be offered. */
export function shownLinks(sandbox: SandboxController, state: ShownState): readonly CaptionLink[] {
  const { screen, view } = state;
  if (!screen || isOpening(sandbox.playing.player)) return [];
  let links = linksByState.get(state);
  if (!links) {
    const own = captionLinks(screen, sandbox);
    links = view?.linksFor(own) ?? own;
    linksByState.set(state, links);
  }
  return links;
}

/** The links to other screens, which embeds and saved runs do not have. */
function onwardLinks(
  { steps, caption }: Pick<SandboxScreen, 'steps' | 'caption'>,
  { openLink, leadTo }: HeaderActions,
): readonly CaptionLink[] {
  if (states(caption, 'new-replica')) return [[COMPARE_REPLICAS_LABEL, () => leadTo('replicas')]];
  if (!steps || steps.isTyped) return [];
  if (hasJustArrived()) return [[START_LINK_LABEL, () => openLink(questionFragment('your-write'))]];
  const { asksForWord, story } = steps;
  return asksForWord && story?.depthLabel ? [[story.depthLabel, () => leadTo('depth')]] : [];
}

function trySecondReplica(presenter: SandboxPresenter): void {
  // The link goes away, and the main button skips to the restart.
  focusMainButton();
  void presenter.controls.trySecondReplica();
}

function readAgain(presenter: SandboxPresenter): void {
  // The link goes away at the result.
  focusMainButton();
  void presenter.controls.readAgain();
}

function readBack(presenter: SandboxPresenter): void {
  // The link may be about to become Undo, which a second Enter must not press.
  focusMainButton();
  void presenter.controls.readBack();
}
