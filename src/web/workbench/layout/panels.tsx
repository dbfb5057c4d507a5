import type { ComponentType } from 'react';
import type { PanelName } from '../../../app/store/storage.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { RegionErrorBoundary } from '../../kit/region-boundary.tsx';
import { Tab, TabList } from '../../kit/tabs.tsx';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import { useOpenPanel } from '../hooks/use-panel.ts';
import { Inspector } from '../inspector/inspector.tsx';
import { PanelSplitter } from './panel-splitter.tsx';
import styles from './panels.module.css';

const EventsPanel = lazyComponent(async () => (await import('../events/events.tsx')).EventsPanel);
const SqlConsole = lazyComponent(
  async () => (await import('../sql-console/sql-console.tsx')).SqlConsole,
);
const Story = lazyComponent(async () => (await import('../story/story-panel.tsx')).StoryPanel);

interface Panel {
  readonly id: PanelName;
  readonly label: string;
  /** The name used in the panel's accessible label and in error messages. */
  readonly name: string;
  readonly Body: ComponentType;
}

const PANELS: readonly Panel[] = [
  { id: 'inspect', label: 'Inspect', name: 'Inspector', Body: Inspector },
  { id: 'sql', label: 'SQL', name: 'Console', Body: SqlConsole },
  { id: 'events', label: 'Events', name: 'Events', Body: EventsPanel },
  { id: 'story', label: 'Story', name: 'Story', Body: Story },
];

/** Shows the Inspect, SQL, Events and Story tabs, and the panel that is open. */
export function SidePanels() {
  const { store } = usePage();
  const isPhone = useLayoutMode() === 'narrow';
  const open = useOpenPanel();
  const { openPanel } = store.getState();
  const panel = PANELS.find(({ id }) => id === open);
  return (
    <aside
      className={styles['panels']}
      aria-label={panel?.name ?? 'Panels'}
      id="panel"
      tabIndex={-1}
      data-phone={isPhone || undefined}
    >
      <TabList label="Panels">
        {PANELS.map(({ id, label }) => (
          <Tab
            key={id}
            id={id}
            group="panels"
            selected={id === open}
            isFallbackTabStop={!panel && id === PANELS[0]?.id}
            // On a phone, tapping the open tab again closes the panel.
            onSelect={() => openPanel(isPhone && id === open ? null : id)}
          >
            {label}
          </Tab>
        ))}
      </TabList>
      {panel ? (
        <div
          className={styles['body']}
          role="tabpanel"
          id={`panels-${panel.id}-panel`}
          aria-labelledby={`panels-${panel.id}-tab`}
        >
          <RegionErrorBoundary name={panel.name} key={panel.id}>
            <panel.Body />
          </RegionErrorBoundary>
        </div>
      ) : null}
      {panel && !isPhone ? <PanelSplitter /> : null}
    </aside>
  );
}
