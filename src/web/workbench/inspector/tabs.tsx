import { useEffect, useRef, useState } from 'react';
import { useAppState } from '../../kit/hooks/page.ts';
import { TabList, tabPanelProps } from '../../kit/tabs.tsx';
import { hasStatechart } from '../actions/actions.ts';
import type { EntityDetails, SelectionProps } from './facts/fact.ts';
import { FactList } from './facts/fact-list.tsx';
import styles from './inspector.module.css';
import { NetworkTab } from './network-tab.tsx';
import { ChartTab } from './statechart/chart-tab.tsx';

const TABS = ['Details', 'Statechart', 'Network'] as const;
type InspectorTabsProps = SelectionProps & { readonly facts: EntityDetails };

/** The tabs with further details about the selection. All are closed until the user opens one. */
export function InspectorTabs({ view, selection, facts }: InspectorTabsProps) {
  // The same tab stays open when the selection changes.
  const [tab, setTab] = useState<(typeof TABS)[number] | null>(null);
  const requestChart = useAppState((state) => state.requestChart);
  const isChartRequested = useAppState(
    ({ chartRequest }) => chartRequest?.kind === selection.kind && chartRequest.id === selection.id,
  );
  useEffect(() => {
    if (!isChartRequested) return;
    setTab('Statechart');
    requestChart(null);
  });
  const top = useRef<HTMLDivElement>(null);
  const names = TABS.filter((name) => {
    if (name === 'Statechart') return hasStatechart(selection);
    return name !== 'Details' || facts.facts || facts.tables;
  });
  const open = names.find((name) => name === tab) ?? null;
  useEffect(() => {
    if (open) top.current?.scrollIntoView();
  }, [open]);
  return (
    <>
      <div ref={top} />
      <TabList
        label={`About ${facts.name}`}
        group="inspector"
        tabs={names.map((name) => ({ id: name, title: name }))}
        selected={open}
        onSelect={setTab}
        onReselect={() => setTab(null)}
      />
      {open ? (
        <div
          className={styles['body']}
          data-tall={open === 'Statechart' || undefined}
          {...tabPanelProps('inspector', open)}
          tabIndex={0}
        >
          {open === 'Details' ? <FactList {...facts} /> : null}
          {open === 'Statechart' ? <ChartTab selection={selection} name={facts.name} /> : null}
          {open === 'Network' ? <NetworkTab view={view} selection={selection} /> : null}
        </div>
      ) : null}
    </>
  );
}
