import type { ComponentProps, ComponentType, PropsWithChildren, ReactNode } from 'react';
import { hasTiles } from '../../analysis/cluster/tiles/has-tiles.ts';
import { STAGE_PROPS } from '../frame/screen.tsx';
import { useSandbox, useSandboxState } from '../kit/hooks/sandbox.ts';
import { OtherLink, SandboxBar } from '../sandbox/bar/sandbox-bar.tsx';
import { SandboxPicture } from '../sandbox/picture/sandbox-picture.tsx';
import { QuorumSelect } from '../sandbox/quorum-select.tsx';
import { SandboxCaption } from '../sandbox/sandbox-caption.tsx';
import { SandboxFrame } from '../sandbox/sandbox-frame.tsx';
import { Strip } from '../sandbox/strip/strip.tsx';
import { closeGroupOnEscape, GroupPicker } from '../sandbox/volume/group-picker.tsx';
import styles from './embed.module.css';
import type { EmbedDisplayMode } from './embed-params.ts';
import { reportSelection } from './selections.ts';
import { TimelineTicks } from './timeline-ticks.tsx';

interface EmbeddedSandboxProps extends ComponentProps<'div'> {
  readonly Header: ComponentType<PropsWithChildren>;
  readonly show?: EmbedDisplayMode;
  readonly panel?: ReactNode;
}

/** The parent page has its own main landmark. */
const EmbedStage = ({ children }: PropsWithChildren) =>
  parent === window ? (
    <main {...STAGE_PROPS}>{children}</main>
  ) : (
    <div role="group" {...STAGE_PROPS}>
      {children}
    </div>
  );

/**
 * An embed keeps the behavior that it was published with, so it has no menus and no account of its
 * run. The children can reach the picture's host.
 */
export function EmbeddedSandbox({
  Header,
  show = 'controls',
  panel,
  children,
  ...rest
}: EmbeddedSandboxProps) {
  const sandbox = useSandbox();
  const hasGroups = useSandboxState(
    ({ screen, isInTour }) =>
      !isInTour && screen?.moment.inspect(({ network }) => hasTiles(network.cluster.config)),
  );
  return (
    <SandboxFrame
      className={styles['embedded']}
      data-show={show}
      onKeyDown={(event) => closeGroupOnEscape(sandbox, event)}
      {...rest}
    >
      <Header>{hasGroups ? <GroupPicker /> : null}</Header>
      <EmbedStage>
        <SandboxPicture
          hasTrack={show !== 'picture' && show !== 'sentence'}
          onMenu={reportSelection}
        >
          {children}
        </SandboxPicture>
        <SandboxCaption>
          <QuorumSelect at="caption" />
        </SandboxCaption>
      </EmbedStage>
      {panel}
      <SandboxBar />
      <Strip marks={<TimelineTicks />}>
        <OtherLink className="" />
        <QuorumSelect at="strip" showsDefault />
      </Strip>
    </SandboxFrame>
  );
}
