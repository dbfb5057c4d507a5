import type { PlayerHandle } from '../../app/player/create-player.ts';
import type { EntityRef } from '../../app/store/app-store.ts';
import { parseOpened } from '../../app/store/parse-opened.ts';
import type { RunRoute } from '../../app/url/route.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { SandboxPage } from '../sandbox/sandbox-page.ts';
import styles from './embed.module.css';
import type { EmbedDisplayMode } from './embed-params.ts';
import { emitEmbedEvent } from './parent-messaging.ts';
import { mountTimelineMarks } from './timeline-marks.ts';

/** Reports the reader's selections to the parent page. Returns a function that reports one directly. */
export function reportSelections(): (entity: EntityRef) => void {
  let selected = '';
  const select = ({ kind, id }: EntityRef): void => {
    if (selected === `${kind} ${id}`) return;
    selected = `${kind} ${id}`;
    emitEmbedEvent('select', { kind, id });
  };
  // Listen for clicks as well, because some browsers do not focus a button when it is clicked.
  for (const eventType of ['focusin', 'click'])
    document.body.addEventListener(eventType, ({ target }) => {
      const { kind, target: id } = (target as HTMLElement).dataset;
      if (kind && id) select({ kind: kind as EntityRef['kind'], id });
    });
  return select;
}

/** Creates the sandbox with an embed's header. */
export function createEmbedStage(
  playerHandle: PlayerHandle,
  header: HTMLElement,
  show: EmbedDisplayMode,
  select: (entity: EntityRef) => void,
): SandboxPage {
  const stage = new SandboxPage(document.body, playerHandle, {
    header: { root: header },
    // Use `<main>` only outside an iframe, because the parent page has its own main landmark.
    stage:
      parent === window
        ? createElement('main', undefined)
        : Object.assign(createElement('div', undefined), { role: 'group' }),
    isEmbedded: true,
    openQuestions: null,
    openMenu: select,
  });
  stage.root.classList.add(styles['embedded'] ?? '');
  stage.root.dataset['show'] = show;
  mountTimelineMarks(stage);
  return stage;
}

/** Shows a link's protection group, opened machine and selected record. Its run must be open. */
export function showLinkView(link: RunRoute, stage: SandboxPage, handle: PlayerHandle): void {
  const { pg, open } = link.ui;
  const group = typeof pg === 'number' ? pg : null;
  stage.setDisplayOptions({ isPresenting: false, group, opened: parseOpened(open) });
  handle.recordSelection.restore(link);
}
