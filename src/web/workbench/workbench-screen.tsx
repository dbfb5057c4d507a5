/**
 * The workbench is what “All tools” adds to the first screen: the views, the panels in the column,
 * and finer control of time. The other views, the panels and the dialogs load on first use.
 */
import { useContext, useEffect } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { isSaveDataOn } from '../../app/browser/save-data.ts';
import { displayOptionsOf } from '../../app/sandbox/display-options.ts';
import { drawsReplay } from '../../app/store/covered-view.ts';
import { useAppState, useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import { RegionErrorBoundary } from '../kit/region-boundary.tsx';
import { keepFocusInRegion } from '../kit/regions.ts';
import { FirstScreen, SmallPlayerPicture, useSmallPlayer } from '../questions/first-screen.tsx';
import { SandboxPageContext } from '../questions/sandbox-context.ts';
import { PictureCell } from '../screen/screen-frame.tsx';
import { CaptionAdditions } from './caption/caption-additions.ts';
import { ViolationIndicator } from './caption/violation-indicator.tsx';
import { HeaderTools, ScenarioButton } from './header/header-tools.tsx';
import { useRemote } from './hooks/use-remote.ts';
import { EmbeddedSql } from './layout/embedded-sql.tsx';
import { SidePanels } from './layout/panels.tsx';
import styles from './layout/tools.module.css';
import { useArrangement } from './layout/use-arrangement.ts';
import { useSlots } from './layout/use-slots.ts';
import { TimeTools } from './playback/time-tools.tsx';
import { ClusterStage } from './stage/stage.tsx';
import { prefetchView, preloadViewsWhenIdle } from './views/view.tsx';

export function WorkbenchScreen() {
  const isPresenting = useAppState((state) => displayOptionsOf(state).isPresenting);
  const isCluster = useAppState((state) => state.tab === 'cluster');
  if (useIsEmbedded()) return <EmbeddedSql />;
  return isPresenting && isCluster ? <FirstScreen /> : <AllTools isPresenting={isPresenting} />;
}

/** A presented view has none of the tools around it. */
function AllTools({ isPresenting }: { readonly isPresenting: boolean }) {
  const { store } = usePage();
  const { rendered } = useContext(SandboxPageContext)();
  const isStepping = useStore(rendered, (screen) => Boolean(screen?.steps));
  const isReplay = useStore(rendered, (screen) => Boolean(screen?.steps?.playback));
  const isCovered = useAppState(({ tab }) => isStepping && !(isReplay && drawsReplay(tab)));
  useArrangement(isStepping, isPresenting && !isCovered);
  useRemote(isPresenting);
  useSmallPlayer();
  const slots = useSlots();
  useEffect(
    () =>
      store.subscribe(({ tab, selection }, before) => {
        if (tab !== before.tab) prefetchView(tab);
        if (tab !== before.tab || selection !== before.selection) keepFocusInRegion();
      }),
    [store],
  );
  useEffect(() => (isSaveDataOn() ? undefined : preloadViewsWhenIdle()), []);
  return (
    <>
      <CaptionAdditions />
      {slots && createPortal(isCovered ? <SmallPlayerPicture /> : <ViewCell />, slots.view)}
      {slots &&
        !isPresenting && [
          createPortal(<HeaderTools isStepping={isCovered} />, slots.header, 'header'),
          createPortal(isStepping ? null : <ScenarioButton />, slots.scenario, 'scenario'),
          createPortal(<SidePanels isHidden={isStepping} />, slots.panel, 'panel'),
          createPortal(
            <RegionErrorBoundary name="Playback">
              <TimeTools />
            </RegionErrorBoundary>,
            slots.strip,
            'strip',
          ),
        ]}
    </>
  );
}

const ViewCell = () => (
  <PictureCell className={styles['view']}>
    <RegionErrorBoundary name="Main view">
      <ClusterStage />
    </RegionErrorBoundary>
    <ViolationIndicator />
  </PictureCell>
);
