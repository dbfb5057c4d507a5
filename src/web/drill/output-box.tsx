import { ClipboardPaste } from 'lucide-react';
import { type SyntheticEvent, useRef } from 'react';
import { useStore } from 'zustand';
import { type ImportedCluster, instanceIdAt } from '../../analysis/drill/cluster.ts';
import { DESCRIBE_CLUSTERS, DESCRIBE_INSTANCES } from '../../analysis/drill/describe-commands.ts';
import type { OutputKind } from '../../analysis/drill/import/received-outputs.ts';
import type { AppStore } from '../../app/store/app-store.ts';
import { spellCount } from '../../text/format.ts';
import { usePage } from '../kit/hooks/page.ts';
import { useFocusFallback } from '../kit/hooks/use-focus-fallback.ts';
import { Icon } from '../kit/icon.tsx';
import styles from './drill.module.css';
import { Command, TextButton } from './elements.tsx';
import { clearOutput, type Inbox, inbox, receiveInputs } from './inbox.ts';

const STEPS = {
  clusters: {
    command: DESCRIBE_CLUSTERS,
    ordinal: 'first',
    purpose: 'It names the writer and the promotion tiers.',
  },
  instances: {
    command: DESCRIBE_INSTANCES,
    ordinal: 'second',
    purpose: 'It adds each instance’s zone and size.',
  },
};

const MAX_CHIPS = 3;

/** Shows the first few instances, with the facts that one command provides. */
function Chips({ kind, cluster }: { kind: OutputKind; cluster: ImportedCluster }) {
  const { topology, assumed } = cluster;
  return (
    <ul className={styles['chips']}>
      {topology.slice(0, MAX_CHIPS).map(({ az, tier, size }, index) => {
        const id = instanceIdAt(index);
        const role = index === 0 ? 'writer' : 'reader';
        const sizeText = assumed.sizes.includes(id) ? 'no fixed size' : size;
        return (
          <li key={id} className={styles['chip']}>
            <span>{id}</span>
            <span>{kind === 'clusters' ? role : `AZ ${az}`}</span>
            <span>{kind === 'clusters' ? `tier ${tier}` : sizeText}</span>
          </li>
        );
      })}
      {topology.length > MAX_CHIPS && <li>+{topology.length - MAX_CHIPS}</li>}
    </ul>
  );
}

/** Returns a title and a detail, or null until this output describes the chosen cluster. */
export function describeReceived(kind: OutputKind, { received, chosen }: Inbox) {
  if (!chosen || received[kind].length === 0) return null;
  const { topology, engine, assumed, missingCommands } = chosen;
  if (missingCommands.includes(STEPS[kind].command)) return null;
  const zoneCount = new Set(topology.map(({ az }) => az)).size;
  if (kind === 'instances')
    return [
      `Found ${spellCount(topology.length, 'instance')}`,
      assumed.zones
        ? 'Not every instance has a zone yet.'
        : `In ${spellCount(zoneCount, 'Availability Zone')}.`,
    ] as const;
  const product = engine && (engine === 'aurora-postgresql' ? ' PostgreSQL' : ' MySQL');
  const readers = topology.length === 1 ? 'no reader' : spellCount(topology.length - 1, 'reader');
  const roles = assumed.gaps.includes('no-writer')
    ? `No writer and ${spellCount(topology.length, 'reader')}.`
    : `One writer and ${readers}.`;
  return [`Found an Aurora${product ?? ''} cluster`, roles] as const;
}

/** The screen handles `paste`, but some phone keyboards insert the clipboard without that event. */
function takeText(
  store: AppStore,
  { currentTarget: field, nativeEvent }: SyntheticEvent<HTMLTextAreaElement>,
): void {
  // Clearing the field would cancel an input method's composition, so wait until that ends.
  if (nativeEvent instanceof InputEvent && nativeEvent.isComposing) return;
  if (field.value.trim().length > 1) void receiveInputs(store, [field.value]);
  field.value = '';
}

/** One of the two commands, and a box that shows whether its output has arrived. It accepts either. */
export function OutputBox({ kind }: { readonly kind: OutputKind }) {
  const { command, ordinal, purpose } = STEPS[kind];
  const { store } = usePage();
  const state = useStore(inbox);
  const field = useRef<HTMLTextAreaElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const content = useFocusFallback<HTMLDivElement>(field);
  const hasOutput = state.received[kind].length > 0;
  const found = describeReceived(kind, state);
  const waiting = hasOutput ? 'The output so far does not fully describe this cluster.' : purpose;
  const [title, detail] = found ?? [`Paste or drop the ${ordinal} output`, waiting];
  return (
    <li data-received={found ? '' : undefined}>
      <Command command={command} label={`the ${ordinal} command`} />
      <div className={styles['box']}>
        {/* Gives a touch screen somewhere to paste. It never keeps any text. */}
        <textarea
          ref={field}
          aria-label={`Paste the ${ordinal} output`}
          autoComplete="off"
          spellCheck={false}
          translate="no"
          inputMode="none"
          onInput={(event) => takeText(store, event)}
          onCompositionEnd={(event) => takeText(store, event)}
        />
        <div ref={content}>
          {found && state.chosen ? (
            <Chips kind={kind} cluster={state.chosen} />
          ) : (
            <ClipboardPaste />
          )}
          <h3>
            {found && <Icon name="done" />}
            {title}
          </h3>
          <p>
            <span>{detail}</span>
            {!found && (
              <TextButton onClick={() => picker.current?.click()}>Choose a file</TextButton>
            )}
            {hasOutput && <TextButton onClick={() => clearOutput(kind)}>Clear</TextButton>}
          </p>
        </div>
        <input
          ref={picker}
          type="file"
          multiple
          hidden
          onChange={({ currentTarget }) => {
            void receiveInputs(store, [...(currentTarget.files ?? [])]);
            currentTarget.value = '';
          }}
        />
      </div>
    </li>
  );
}
