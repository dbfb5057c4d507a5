import { useEffect, useRef } from 'react';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { Tab, TabList } from '../../kit/tabs.tsx';
import type { EntityDetails } from './facts/fact.ts';
import { FactList } from './facts/fact-list.tsx';
import styles from './inspector.module.css';
import { LogTab } from './log/log-tab.tsx';
import { NetworkTab } from './network-tab.tsx';

const TABS = ['Details', 'Statechart', 'Log', 'Network'] as const;
export type InspectorTabName = (typeof TABS)[number];

/** The kinds of entity that have their own state machine. */
const ACTOR_KINDS: ReadonlySet<EntityRef['kind']> = new Set([
  ...(['node', 'instance', 'segment', 'client', 'service'] as const),
]);

const ChartTab = lazyComponent(async () => (await import('./chart/chart-tab.tsx')).ChartTab);

interface InspectorTabsProps {
  readonly view: ClusterView;
  readonly selection: EntityRef;
  readonly facts: EntityDetails;
  readonly tab: InspectorTabName | null;
  onSelect(tab: InspectorTabName | null): void;
}

/** The tabs with further details about the selection. All are closed until the user opens one. */
export function InspectorTabs({ view, selection, facts, tab, onSelect }: InspectorTabsProps) {
  const top = useRef<HTMLDivElement>(null);
  const names = TABS.filter((name) => {
    if (name === 'Statechart') return ACTOR_KINDS.has(selection.kind);
    // A transaction has no Details tab, because its timeline above already shows everything.
    return name !== 'Details' || selection.kind !== 'transaction';
  });
  const open = names.find((name) => name === tab) ?? null;
  useEffect(() => {
    if (open) top.current?.scrollIntoView();
  }, [open]);
  return (
    <>
      <div ref={top} />
      <TabList label={`About ${facts.name}`}>
        {names.map((name) => (
          <Tab
            key={name}
            id={name}
            group="inspector"
            selected={name === open}
            isFallbackTabStop={open === null && name === names[0]}
            onSelect={() => onSelect(name === open ? null : name)}
          >
            {name}
          </Tab>
        ))}
      </TabList>
      {open ? (
        <div
          className={styles['body']}
          data-tall={open === 'Statechart' || undefined}
          role="tabpanel"
          tabIndex={0}
          id={`inspector-${open}-panel`}
          aria-labelledby={`inspector-${open}-tab`}
        >
          {open === 'Details' ? <FactList facts={facts} /> : null}
          {open === 'Statechart' ? (
            <ChartTab view={view} selection={selection} name={facts.name} />
          ) : null}
          {open === 'Log' ? <LogTab view={view} selection={selection} /> : null}
          {open === 'Network' ? <NetworkTab view={view} selection={selection} /> : null}
        </div>
      ) : null}
    </>
  );
}
