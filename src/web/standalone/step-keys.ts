import { belongsToControl } from '../../app/browser/key-owner.ts';
import type { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { canScroll } from '../../graphics/host/page-scroll.ts';

/** Returns the selector of the elements that have their own use for a key. */
const ownersOf = (key: string): string =>
  `select, [role=dialog]${key === ' ' ? ', button, summary, [data-term]' : ''}`;

/** Gives the replay and the stepper the keys that they have in the app, which this page lacks. */
export function listenForStepKeys(sandbox: SandboxController): void {
  const { director } = sandbox.playing;
  const leave = (): void =>
    sandbox.choices.opened.value ? sandbox.choices.opened.choose(null) : void director.escape();
  const hasStep = (direction: 1 | -1): boolean =>
    director.hasSteps() || (direction === 1 && !!sandbox.state.getState().screen?.offersReplay);
  const handlerFor = (key: string): (() => void) | null | undefined => {
    if (key === 'Escape') return leave;
    if (key === ' ') return director.isReplaying() ? director.toggle : null;
    const direction = key === 'PageDown' ? 1 : -1;
    const isTaken = key.startsWith('Page') && hasStep(direction) && !canScroll(key);
    return isTaken ? () => void director.remote(direction) : null;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, target, repeat, altKey, ctrlKey, metaKey, shiftKey } = event;
    const isOwned =
      belongsToControl(event) || (target instanceof Element && target.closest(ownersOf(key)));
    const handler = !(isOwned || altKey || ctrlKey || metaKey || shiftKey) && handlerFor(key);
    if (!handler) return;
    event.preventDefault();
    event.stopPropagation();
    if (!repeat) handler();
  };
  addEventListener('keydown', onKeyDown, { capture: true });
}
