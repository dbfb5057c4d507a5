/** Chooses the links at the end of the sandbox's caption. */
import { remedyLabel } from '../../analysis/wording/remedy.ts';
import type { CaptionLink } from '../../app/sandbox/caption-link.ts';
import type { SandboxPresenter } from '../../app/sandbox/sandbox-presenter.ts';
import type { SandboxScreen } from '../../app/sandbox/sandbox-screen.ts';
import { states } from '../../lessons/captions/cluster/facts.ts';
import { suggestBackupRestore } from '../../status/cluster/repair.ts';
import { hasJustArrived, START_LINK_LABEL } from '../frame/arrival.ts';
import { focusMainButton } from '../frame/bar.ts';
import { COMPARE_REPLICAS_LABEL } from '../frame/header.ts';
import type { SandboxBar } from './bar/sandbox-bar.ts';
import type { PageShell } from './page-shell.ts';

export const SECOND_REPLICA_LABEL = 'Try a second replica';

export function captionLinks(
  { links: offered, steps, replayEntry, moment, caption }: SandboxScreen,
  { presenter, bar }: { readonly presenter: SandboxPresenter; readonly bar: SandboxBar },
  shell: PageShell,
): readonly CaptionLink[] {
  const { openQuestions, leadTo } = shell;
  const links: CaptionLink[] = [];
  if (replayEntry !== undefined) return links;
  if (steps?.action === 'crash') links.push(['Read without a crash', () => readBack(presenter)]);
  links.push(...offered.filter((link) => typeof link !== 'string'));
  const backup = offered.includes('backup') && suggestBackupRestore(moment.view);
  if (backup) links.push([remedyLabel(backup), () => void presenter.controls.act(backup.act)]);
  if (offered.includes('second replica'))
    links.push([SECOND_REPLICA_LABEL, () => trySecondReplica(presenter)]);
  if (offered.includes('undo')) links.push(['Undo', () => void presenter.controls.undo()]);
  // The main button leads to the next part instead.
  else if (steps?.asksForWord && leadTo) links.push([steps.label, () => bar.askForWord()]);
  else if (offered.includes('questions') && openQuestions)
    links.push(['Open the contents', openQuestions]);
  return [...links, ...onwardLinks({ steps, caption }, shell)];
}

/** The links to other screens, which embeds and saved runs do not have. */
function onwardLinks(
  { steps, caption }: Pick<SandboxScreen, 'steps' | 'caption'>,
  { openLesson, leadTo }: PageShell,
): readonly CaptionLink[] {
  if (!openLesson || !leadTo) return [];
  if (states(caption, 'new-replica')) return [[COMPARE_REPLICAS_LABEL, () => leadTo('replicas')]];
  if (!steps || steps.isTyped) return [];
  if (hasJustArrived()) return [[START_LINK_LABEL, () => openLesson('your-write')]];
  const { asksForWord, story } = steps;
  return asksForWord && story?.depthLabel ? [[story.depthLabel, () => leadTo('depth')]] : [];
}

function trySecondReplica(presenter: SandboxPresenter): void {
  // The link goes away, and the main button skips to the restart.
  focusMainButton();
  void presenter.controls.trySecondReplica();
}

function readBack(presenter: SandboxPresenter): void {
  // The link may be about to become Undo, which a second Enter must not press.
  focusMainButton();
  void presenter.controls.readBack();
}
