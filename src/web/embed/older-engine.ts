import type { Playing } from '../../app/player/begin-playing.ts';
import { Checking } from '../../app/reading/checking.ts';
import { FaultChecker } from '../../app/reading/fault-checker.ts';
import { REPLAY_LABEL, replayWithCurrentEngine } from '../../app/run/current-engine.ts';
import { createButton, createElement } from '../../graphics/host/dom.ts';
import styles from './embed.module.css';

/** Shows a notice in the header while the embedded run shows a fault of the older engine that made it. */
export function watchOlderEngine({ player, frames }: Playing, header: HTMLElement): void {
  const text = createElement('p', undefined);
  const replay = createButton(
    styles['action'],
    () => replayWithCurrentEngine(player),
    REPLAY_LABEL,
  );
  const dismiss = createButton(
    styles['action'],
    () => Object.assign(notice, { hidden: true }),
    'Dismiss',
  );
  const notice: HTMLElement = createElement('div', styles['problems'], text, replay, ' ', dismiss);
  notice.role = 'alert';
  const changed = (): void => {
    text.textContent = checking.verdict.olderEngineNotice;
    if (text.textContent) header.append(notice);
    else notice.remove();
  };
  const checking: Checking = new Checking({ player, frames, changed });
  checking.use(FaultChecker);
}
