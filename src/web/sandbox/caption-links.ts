/** Chooses the links at the end of the sandbox's caption. */

import { remedyLabel } from '../../analysis/wording/remedy.ts';
import { isOpening } from '../../app/run/opened-after-acts.ts';
import type { HeaderActions } from '../../app/sandbox/header-actions.ts';
import type { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import type { CaptionLink, SandboxScreen } from '../../app/sandbox/sandbox-screen.ts';
import type { ShownState } from '../../app/sandbox/shown-state.ts';
import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { states } from '../../lessons/captions/cluster/facts.ts';
import { suggestBackupRestore } from '../../status/cluster/repair.ts';
import { hasJustArrived, START_LINK_LABEL } from '../frame/arrival.ts';
import { withFocusOnMain } from '../frame/bar.ts';
import { COMPARE_REPLICAS_LABEL } from '../frame/header.tsx';
import { askForWord } from './bar/sandbox-bar.tsx';

export const SECOND_REPLICA_LABEL = 'Try a second replica';

export function captionLinks(
  { links: offered, steps, replayEntry, moment, caption }: SandboxScreen,
  sandbox: SandboxController,
): readonly CaptionLink[] {
  const { app } = sandbox;
  const { controls } = sandbox.presenter;
  const links: CaptionLink[] = [];
  if (replayEntry !== undefined) return links;
  // These links go away or become Undo, which a second Enter must not press.
  const offer = (label: string, run: () => unknown) => links.push([label, withFocusOnMain(run)]);
  if (steps?.action === 'crash') offer('Read without a crash', () => controls.readBack());
  if (offered.includes('read again')) offer('Read it again', () => controls.readAgain());
  links.push(...offered.filter((link) => typeof link !== 'string'));
  const backup = offered.includes('backup') && suggestBackupRestore(moment.view);
  if (backup) links.push([remedyLabel(backup), () => void controls.act(backup.act)]);
  if (offered.includes('second replica'))
    offer(SECOND_REPLICA_LABEL, () => controls.trySecondReplica());
  if (offered.includes('undo')) links.push(['Undo', () => void controls.undo()]);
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
