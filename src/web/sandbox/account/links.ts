import { canReplay } from '../../../app/account/replay/stops.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { hasStartedOver, startOver, undoStartOver } from '../../../app/run/start-over.ts';
import { focusMainButton } from '../../frame/bar.ts';
import type { SandboxPage } from '../sandbox-page.ts';

interface Link {
  readonly label: string;
  isOffered(list: { player: RunPlayer; isEmpty: boolean; hasReplayButton: boolean }): boolean;
  run(page: SandboxPage): void;
}

/** The links below the list. */
export const LINKS: readonly Link[] = [
  {
    label: 'Watch it happen',
    isOffered: ({ player, hasReplayButton }) => !hasReplayButton && canReplay(player.run()),
    run: ({ presenter }) => {
      focusMainButton();
      void presenter.controls.watch();
    },
  },
  {
    label: 'Redo',
    isOffered: ({ player }) => player.canRedo(),
    run: ({ playerHandle }) => playerHandle.player.redo(),
  },
  {
    label: 'Start over',
    isOffered: ({ player, isEmpty }) => !isEmpty && !hasStartedOver(player),
    run: ({ playerHandle }) => startOver(playerHandle.player),
  },
  {
    label: 'Back to the previous run',
    isOffered: ({ player }) => hasStartedOver(player),
    run: ({ playerHandle }) => undoStartOver(playerHandle.player),
  },
];
