/**
 * The workbench is the sandbox with “All tools”: the views, the panels in the column, and finer
 * control of time. The other views, the panels and the dialogs load on first use.
 */

import { useEffect, useMemo, useState } from 'react';
import { isSaveDataOn } from '../../app/browser/save-data.ts';
import { displayOptionsOf } from '../../app/sandbox/display-options.ts';
import { drawsReplay } from '../../app/store/covered-view.ts';
import { DEFAULT_PANEL_PERCENT } from '../../app/store/storage.ts';
import { Eyebrow } from '../frame/caption-cell.tsx';
import { Header } from '../frame/header.tsx';
import { Picture, Stage } from '../frame/screen.tsx';
import { flag } from '../kit/class-names.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { useSandboxState } from '../kit/hooks/sandbox.ts';
import { RegionErrorBoundary } from '../kit/region-boundary.tsx';
import { keepFocusInRegion } from '../kit/regions.ts';
import { SandboxConnections } from '../questions/sandbox-connections.tsx';
import { MoreMenu } from '../sandbox/bar/more-menu.tsx';
import { OtherLink, SandboxBar } from '../sandbox/bar/sandbox-bar.tsx';
import { AccountList } from '../sandbox/list-place.tsx';
import { SandboxPicture } from '../sandbox/picture/sandbox-picture.tsx';
import { QuorumSelect } from '../sandbox/quorum-select.tsx';
import { SandboxCaption } from '../sandbox/sandbox-caption.tsx';
import { SandboxFrame, usePlace } from '../sandbox/sandbox-frame.tsx';
import { Strip } from '../sandbox/strip/strip.tsx';
import { MaplessGroupPicker } from '../sandbox/volume/group-picker.tsx';
import { SizeSwitch } from '../sandbox/volume/size-switch.tsx';
import { CaptionAdditions } from './caption/caption-additions.ts';
import { ViolationIndicator } from './caption/violation-indicator.tsx';
import { HeaderTools, ScenarioButton } from './header/header-tools.tsx';
import { useLayoutMode } from './hooks/use-layout-mode.ts';
import { useOpenPanel } from './hooks/use-panel.ts';
import { ViewControlsContext } from './hooks/view-controls-context.ts';
import { EmbeddedSql } from './layout/embedded-sql.tsx';
import { SidePanels } from './layout/panels.tsx';
import styles from './layout/tools.module.css';
import { TimeTools, useStripTools } from './playback/time-tools.tsx';
import { ClusterStage } from './stage/stage.tsx';
import { prefetchView, preloadViewsWhenIdle } from './views/view.tsx';

export function WorkbenchScreen() {
  const { EmbedHeader } = usePage();
  return EmbedHeader ? <EmbeddedSql Header={EmbedHeader} /> : <Tools />;
}

/** Returns the attributes by which `tools.module.css` makes space for the panels. */
function useArrangement(isStepping: boolean, isPresented: boolean) {
  const [mode, panel] = [useLayoutMode(), useOpenPanel()];
  const percent = useAppState((state) => state.settings.panel.size);
  return {
    'data-tools': true,
    'data-arrangement': isPresented ? 'presented' : isStepping ? undefined : mode,
    'data-panel': (!isPresented && !isStepping && panel) || undefined,
    style: { '--column-extra': `${percent - DEFAULT_PANEL_PERCENT}vw` },
  };
}

function useViewChanges(): void {
  const { store } = usePage();
  useEffect(
    () =>
      store.subscribe(({ tab, selection }, before) => {
        if (tab !== before.tab) prefetchView(tab);
        if (tab !== before.tab || selection !== before.selection) keepFocusInRegion();
      }),
    [store],
  );
  useEffect(() => (isSaveDataOn() ? undefined : preloadViewsWhenIdle()), []);
}

/** A presented view has none of the tools around it, and the presented cluster is the plain sandbox. */
function Tools() {
  const { headerActions } = usePage();
  const isPresenting = useAppState((state) => displayOptionsOf(state).isPresenting);
  const hasViews = useAppState(({ tab }) => !isPresenting || tab !== 'cluster');
  const isStepping = useSandboxState(({ screen }) => !!screen?.steps);
  const isReplay = useSandboxState(({ screen }) => !!screen?.steps?.playback);
  const isCovered = useAppState(
    ({ tab }) => !hasViews || (isStepping && !(isReplay && drawsReplay(tab))),
  );
  const arrangement = useArrangement(isStepping, isPresenting && !isCovered);
  const [place, stripTools] = [usePlace(), useStripTools()];
  const [cell, setCell] = useState<HTMLElement | null>(null);
  const [hasViewControls, setInUse] = useState(false);
  const viewControls = useMemo(() => ({ cell, setInUse }), [cell]);
  const hasTools = !isPresenting;
  useViewChanges();
  return (
    <SandboxFrame {...(hasViews && arrangement)} data-burst={flag(hasViewControls)}>
      {hasViews && <CaptionAdditions />}
      <Header
        place={place}
        actions={headerActions}
        toolsLabel={hasViews ? 'Fewer tools' : 'All tools'}
        views={hasTools && <HeaderTools isStepping={isCovered} />}
      >
        <MaplessGroupPicker />
        <SizeSwitch />
      </Header>
      <Stage>
        {isCovered ? (
          <SandboxPicture>
            <SandboxConnections />
          </SandboxPicture>
        ) : (
          <ViewControlsContext value={viewControls}>{view}</ViewControlsContext>
        )}
        <SandboxCaption
          top={
            <>
              {hasTools && !isStepping && <ScenarioButton />}
              <Eyebrow place={place} />
            </>
          }
        >
          <QuorumSelect at="caption" />
        </SandboxCaption>
        <AccountList />
      </Stage>
      {hasTools && <SidePanels isHidden={isStepping} />}
      <SandboxBar menu={!hasViews && <MoreMenu />} other={<OtherLink />}>
        <div ref={setCell} className={styles['cell']} />
      </SandboxBar>
      <Strip tools={hasTools ? stripTools : undefined}>
        <QuorumSelect at="strip" />
        {hasTools && timeTools}
      </Strip>
    </SandboxFrame>
  );
}

const view = (
  <Picture className={styles['view']}>
    <RegionErrorBoundary name="Main view">
      <ClusterStage />
    </RegionErrorBoundary>
    <ViolationIndicator />
  </Picture>
);

const timeTools = (
  <RegionErrorBoundary name="Playback">
    <TimeTools />
  </RegionErrorBoundary>
);
