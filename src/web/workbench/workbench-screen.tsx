/**
 * The workbench is the full interface behind “All tools”: the cluster diagram, the other views, the
 * side panels and the playback bar. The other views, the panels and the dialogs load on first use.
 */
import { useEffect } from 'react';
import { isSaveDataOn } from '../../app/browser/save-data.ts';
import { usePage } from '../kit/hooks/page.ts';
import { keepFocusInRegion } from '../kit/regions.ts';
import { CaptionBar } from './caption/caption-bar.tsx';
import { PageHeader } from './header/header.tsx';
import { ScenarioDescription } from './header/scenario-description.tsx';
import { PageFrame } from './layout/frame.tsx';
import { SidePanels } from './layout/panels.tsx';
import { PlaybackBar } from './playback/playback.tsx';
import { ClusterStage } from './stage/stage.tsx';
import { prefetchView, preloadViewsWhenIdle } from './views/view.tsx';

export function WorkbenchScreen() {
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
  return (
    <PageFrame
      header={<PageHeader />}
      description={<ScenarioDescription />}
      stage={<ClusterStage />}
      caption={<CaptionBar />}
      panels={<SidePanels />}
      playback={<PlaybackBar />}
    />
  );
}
