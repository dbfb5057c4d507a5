import { canReplay } from '../../../app/account/replay/stops.ts';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import { hasStartedOver, startOver, undoStartOver } from '../../../app/run/start-over.ts';
import type { SandboxController } from '../../../app/sandbox/sandbox-controller.ts';
import { focusMainButton } from '../../frame/bar.ts';

interface Link {
  readonly label: string;
  isOffered(list: {
    player: ReadonlyPlayer;
    isEmpty: boolean;
    hasReplayButton: boolean;
    isSummary: boolean;
  }): boolean;
  run(sandbox: SandboxController): void;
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
    // A summary's caption has no Undo, since a link's recipient has done nothing. A reload has a past.
    label: 'Undo',
    isOffered: ({ player, isSummary }) =>
      isSummary && player.history().past.length > 0 && !player.run().leftOut,
    run: ({ presenter }) => void presenter.controls.undo(),
  },
  {
    label: 'Redo',
    isOffered: ({ player }) => player.canRedo(),
    run: ({ playing }) => playing.player.redo(),
  },
  {
    label: 'Start over',
    isOffered: ({ player, isEmpty }) => !isEmpty && !hasStartedOver(player),
    run: ({ playing }) => startOver(playing.player),
  },
  {
    label: 'Back to the previous run',
    isOffered: ({ player }) => hasStartedOver(player),
    run: ({ playing }) => undoStartOver(playing.player),
  },
];
