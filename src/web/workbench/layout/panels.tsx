import type { ComponentType } from 'react';
import type { PanelName } from '../../../app/store/storage.ts';
import { isClusterDiagramVisible } from '../../../app/store/ui-state.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { RegionErrorBoundary } from '../../kit/region-boundary.tsx';
import { TabList, tabPanelProps } from '../../kit/tabs.tsx';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import { useOpenPanel } from '../hooks/use-panel.ts';
import { Inspector } from '../inspector/inspector.tsx';
import { ProtectionGroupSelect } from '../views/frame/group-select.tsx';
import styles from './panels.module.css';
import { PanelSplitter } from './splitter.tsx';
import { useFocusWhileHidden } from './use-focus-while-hidden.ts';
import { ViewControls } from './view-controls.tsx';

/** The cluster diagram has the choice of a protection group below it. */
function InspectPanel() {
  const hasOwnChoice = useAppState(isClusterDiagramVisible);
  return <Inspector volumeControls={hasOwnChoice ? null : <ProtectionGroupSelect />} />;
}
const AccountList = lazyComponent(async () => (await import('./account-panel.tsx')).AccountPanel);
const AccountPanel = () => (
  <>
    <AccountList />
    <ViewControls />
  </>
);
const EventsPanel = lazyComponent(async () => (await import('../events/events.tsx')).EventsPanel);
export const SqlConsole = lazyComponent(
  async () => (await import('../sql-console/sql-console.tsx')).SqlConsole,
);

interface Panel {
  readonly id: PanelName;
  readonly title: string;
  /** The name used in the panel's accessible label and in error messages. */
  readonly name: string;
  readonly Body: ComponentType;
}

const PANELS: readonly Panel[] = [
  { id: 'account', title: 'What happened', name: 'Account of the run', Body: AccountPanel },
  { id: 'inspect', title: 'Inspect', name: 'Inspector', Body: InspectPanel },
  { id: 'sql', title: 'SQL', name: 'Console', Body: SqlConsole },
  { id: 'events', title: 'Events', name: 'Events', Body: EventsPanel },
];

/** Shows the panels' tabs, and the panel that is open. */
export function SidePanels({ isHidden = false }: { readonly isHidden?: boolean }) {
  const { store } = usePage();
  const isPhone = useLayoutMode() !== 'wide';
  const open = useOpenPanel();
  const { openPanel } = store.getState();
  const panel = PANELS.find(({ id }) => id === open);
  // A phone has space for three tabs, and its caption has a link to the list.
  const tabs = PANELS.filter(({ id }) => !isPhone || id !== 'account' || id === open);
  const ref = useFocusWhileHidden(isHidden);
  return (
    <aside
      ref={ref}
      className={styles['panels']}
      aria-label={panel?.name ?? 'Panels'}
      id="panel"
      tabIndex={-1}
      hidden={isHidden}
    >
      <TabList
        label="Panels"
        group="panels"
        tabs={tabs}
        selected={open}
        onSelect={openPanel}
        onReselect={() => isPhone && openPanel(null)}
      />
      {panel ? (
        <div className={styles['body']} {...tabPanelProps('panels', panel.id)}>
          <RegionErrorBoundary name={panel.name} key={panel.id}>
            <panel.Body />
          </RegionErrorBoundary>
        </div>
      ) : null}
      {panel && !isPhone ? <PanelSplitter /> : null}
    </aside>
  );
}
