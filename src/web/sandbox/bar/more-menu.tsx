import type { MouseEvent } from 'react';
import { liveLabels } from '../../../app/sandbox/bar-model.ts';
import { NOT_LOADED_CAPTION } from '../../../app/sandbox/captions/notice-state.ts';
import {
  matchesQuorum,
  QUORUM_OPTIONS,
  withQuorum,
} from '../../../app/sandbox/quorum/quorum-rules.ts';
import type { SandboxController } from '../../../app/sandbox/sandbox-controller.ts';
import { questionFragment } from '../../../app/store/navigation/question-fragment.ts';
import { FrameButton } from '../../frame/frame-button.tsx';
import type { MenuItem } from '../../frame/menu/menu.tsx';
import { useSandbox } from '../../kit/hooks/sandbox.ts';
import { Icon } from '../../kit/icon.tsx';
import styles from './sandbox-bar.module.css';
import { startOther } from './sandbox-bar.tsx';

function listItems(sandbox: SandboxController, hasOtherLink: boolean): readonly MenuItem[] {
  const { app, state, presenter } = sandbox;
  const { player } = sandbox.playing;
  const other = { label: liveLabels(state.getState())[1], run: () => startOther(sandbox) };
  const screens = app && [
    { label: 'Try to lose a write', run: () => app.openLink(questionFragment('lose')) },
    { label: 'Compare with MySQL', run: () => app.openTools('compare') },
  ];
  const rules = QUORUM_OPTIONS.map(([label, rule]) => ({
    label: `Quorum ${label}`,
    isChecked: matchesQuorum(player.run().scenario.config, rule),
    run: () => void presenter.controls.replaceRun(withQuorum(player.run(), rule)),
  }));
  return [...(hasOtherLink ? [] : [other]), ...(screens ?? []), ...rules];
}

/** The menu on the end of the main button. */
export function MoreMenu() {
  const sandbox = useSandbox();
  const open = ({ currentTarget: button }: MouseEvent<HTMLElement>): void => {
    // The style sheet shows the link only where the bar has a row for it.
    const hasLink = !!button.parentElement?.querySelector<HTMLElement>('[data-other]')?.offsetWidth;
    const contentOf = () => ({ items: listItems(sandbox, hasLink), more: [] });
    import('../../frame/menu/menu.tsx').then(
      ({ openMenu }) => openMenu(sandbox.playing.player, button, contentOf),
      () => sandbox.presenter.notice.show(NOT_LOADED_CAPTION),
    );
  };
  return (
    <FrameButton
      kind="filled"
      className={styles['menu']}
      aria-label="Other things to try"
      aria-haspopup="menu"
      aria-expanded="false"
      onClick={open}
    >
      <Icon name="next" />
    </FrameButton>
  );
}
