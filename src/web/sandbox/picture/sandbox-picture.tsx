import {
  createContext,
  type PropsWithChildren,
  useContext,
  useEffectEvent,
  useLayoutEffect,
  useRef,
} from 'react';
import { hasTiles } from '../../../analysis/cluster/tiles/has-tiles.ts';
import type { SandboxController } from '../../../app/sandbox/sandbox-controller.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { PictureHost } from '../../../graphics/host/picture-host.ts';
import type { ClusterTarget } from '../../../graphics/scene/cluster/display.ts';
import { Picture } from '../../frame/screen.tsx';
import { PageContext } from '../../kit/hooks/page.ts';
import { useSandbox } from '../../kit/hooks/sandbox.ts';
import { activateTarget } from '../../picture/activate-target.ts';
import { useHost } from '../../picture/use-host.ts';
import { loadedTween, SandboxPainter } from './sandbox-painter.ts';

export const SandboxHostContext = createContext<PictureHost<ClusterTarget> | null>(null);

function openMachineMenu(
  { app, playing, choices, act }: SandboxController,
  subject: EntityRef,
): void {
  if (!app) return;
  const { player } = playing;
  import('../../frame/menu/machine-menu.ts').then(
    (menu) =>
      menu.openMachineMenu(player, subject, {
        act,
        lookInside: (id) => choices.open({ id }),
        pickGroup: hasTiles(player.run().scenario.config) ? choices.pick : undefined,
        inspect: app.inspect,
      }),
    // The app tries again, and reports code that cannot be loaded.
    () => app.openMenu(subject),
  );
}

interface SandboxPictureProps extends PropsWithChildren {
  /** False where the steps have no buttons. */
  readonly hasTrack?: boolean;
  /** Takes the place of a machine's menu. */
  readonly onMenu?: (subject: EntityRef) => void;
}

/** The canvas follows the controller's frames, so playback does not render this component. */
export function SandboxPicture({ hasTrack = true, onMenu, children }: SandboxPictureProps) {
  const sandbox = useSandbox();
  const store = useContext(PageContext)?.store;
  const cell = useRef<HTMLDivElement>(null);
  const painter = useRef<SandboxPainter>(null);
  const host = useHost<ClusterTarget>(cell, {
    activate: (target) =>
      activateTarget(target, {
        act: sandbox.act,
        open: sandbox.choices.open,
        showRecord: (lsn, id) => sandbox.presenter.controls.showRecordOrigin(id, lsn),
      }),
    openMenu: onMenu ?? ((subject) => openMachineMenu(sandbox, subject)),
    tween: loadedTween,
    onInvalidate: sandbox.refresh,
    isDragged: () => !!painter.current?.isDragged(),
  })?.host;
  // A question's run opens before React unmounts this picture, and would be painted in vain.
  const isLeaving = useEffectEvent(() => store?.getState().screen.kind === 'question');
  useLayoutEffect(() => {
    if (!host) return;
    painter.current = new SandboxPainter(sandbox, host, hasTrack);
    return painter.current.start(() => isLeaving());
  }, [sandbox, host, hasTrack]);
  return (
    <Picture ref={cell}>
      {host ? <SandboxHostContext value={host}>{children}</SandboxHostContext> : null}
    </Picture>
  );
}
