/**
 * The sandbox is the first screen. It shows a cluster, and lets the user kill nodes or step through a
 * write or a read. The tools, embeds and saved runs compose the same parts, which all render the
 * state of the `SandboxController`.
 */
import type { PropsWithChildren } from 'react';
import type { HeaderActions } from '../../app/sandbox/header-actions.ts';
import { Eyebrow } from '../frame/caption-cell.tsx';
import { Header } from '../frame/header.tsx';
import type { Place } from '../frame/place.ts';
import { Stage } from '../frame/screen.tsx';
import { MoreMenu } from './bar/more-menu.tsx';
import { OtherLink, SandboxBar } from './bar/sandbox-bar.tsx';
import { AccountList } from './list-place.tsx';
import { SandboxPicture } from './picture/sandbox-picture.tsx';
import { QuorumSelect } from './quorum-select.tsx';
import { SandboxCaption } from './sandbox-caption.tsx';
import { SandboxFrame, usePlace } from './sandbox-frame.tsx';
import { Strip } from './strip/strip.tsx';
import { MaplessGroupPicker } from './volume/group-picker.tsx';
import { SizeSwitch } from './volume/size-switch.tsx';

/** The children can reach the picture's host. */
export function Sandbox({ actions, children }: PropsWithChildren<{ actions: HeaderActions }>) {
  const place = usePlace();
  return (
    <SandboxFrame>
      <Header place={place} actions={actions}>
        <MaplessGroupPicker />
        <SizeSwitch />
      </Header>
      <SandboxBody place={place}>{children}</SandboxBody>
    </SandboxFrame>
  );
}

/** All but the header, which differs in a saved run. */
export const SandboxBody = ({ place, children }: PropsWithChildren<{ readonly place: Place }>) => (
  <>
    <Stage>
      <SandboxPicture>{children}</SandboxPicture>
      <SandboxCaption top={<Eyebrow place={place} />}>
        <QuorumSelect at="caption" />
      </SandboxCaption>
      <AccountList />
    </Stage>
    <SandboxBar menu={<MoreMenu />} other={<OtherLink />} />
    <Strip>
      <QuorumSelect at="strip" />
    </Strip>
  </>
);
