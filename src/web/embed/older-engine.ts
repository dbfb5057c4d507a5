import type { PlayerHandle } from '../../app/player/create-player.ts';
import {
  REPLAY_WITH_CURRENT_ENGINE_LABEL,
  replayWithCurrentEngine,
} from '../../app/run/current-engine.ts';
import { BackgroundChecker } from '../../app/selectors/background-checker.ts';
import { OlderEngineFaultChecker } from '../../app/selectors/engine-fault-checker.ts';
import { createButton, createElement, getText, setText } from '../../graphics/host/dom.ts';
import { buttonClass } from '../frame/button-class.ts';
import styles from './embed.module.css';

/**
 * Shows a notice in the header while the embedded run exhibits a known bug of the older engine
 * version that it was recorded with.
 */
export function mountOlderEngineNotice(
  { player, frames }: PlayerHandle,
  header: HTMLElement,
): void {
  const className = buttonClass('line', styles['action']);
  const text = createElement('p', undefined);
  const replay = createButton(
    className,
    () => replayWithCurrentEngine(player),
    REPLAY_WITH_CURRENT_ENGINE_LABEL,
  );
  const dismiss = createButton(className, () => Object.assign(notice, { hidden: true }), 'Dismiss');
  const notice: HTMLElement = createElement('div', styles['problems'], text, replay, ' ', dismiss);
  notice.role = 'alert';
  const onChange = (): void => {
    setText(text, checker.verdict.olderEngineNotice ?? '');
    if (getText(text)) header.append(notice);
    else notice.remove();
  };
  const checker: BackgroundChecker = new BackgroundChecker({ player, frames, onChange });
  checker.start((run) => new OlderEngineFaultChecker(run));
}
