import { type ImportedCluster, instanceIdAt } from '../../analysis/operations/drill/cluster.ts';
import {
  DESCRIBE_CLUSTERS,
  DESCRIBE_INSTANCES,
} from '../../analysis/operations/drill/import/commands.ts';
import type {
  OutputKind,
  ReceivedOutputs,
} from '../../analysis/operations/drill/import/received-outputs.ts';
import { createElement, createIcon } from '../../graphics/host/dom.ts';
import { spellCount } from '../../text/format.ts';
import styles from './drill-page.module.css';
import { createCommand, createDrillIcon, createTextButton } from './elements.ts';
import type { DrillInput } from './inbox.ts';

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
function createChips(kind: OutputKind, { topology, assumed }: ImportedCluster): HTMLElement {
  const chips = topology.slice(0, MAX_CHIPS).map(({ az, tier, size }, index) => {
    const id = instanceIdAt(index);
    const [title, detail] =
      kind === 'clusters'
        ? [index === 0 ? 'writer' : 'reader', `tier ${tier}`]
        : [`AZ ${az}`, assumed.sizes.includes(id) ? 'no fixed size' : size];
    const parts = [id, title, detail].map((text) => createElement('span', undefined, text));
    return createElement('li', styles['chip'], ...parts);
  });
  const rest = topology.length - chips.length;
  const more = rest > 0 ? [createElement('li', undefined, `+${rest}`)] : [];
  return createElement('ul', styles['chips'], ...chips, ...more);
}

function describeReceived(kind: OutputKind, { topology, engine }: ImportedCluster) {
  const zoneCount = new Set(topology.map(({ az }) => az)).size;
  if (kind === 'instances')
    return [
      `Found ${spellCount(topology.length, 'instance')}`,
      `In ${spellCount(zoneCount, 'Availability Zone')}.`,
    ] as const;
  const product = engine && (engine === 'aurora-postgresql' ? ' PostgreSQL' : ' MySQL');
  const readers = topology.length === 1 ? 'no reader' : spellCount(topology.length - 1, 'reader');
  return [`Found an Aurora${product ?? ''} cluster`, `One writer and ${readers}.`] as const;
}

interface OutputBoxHandlers {
  receive(inputs: readonly DrillInput[]): void;
  clear(): void;
}

/** One of the two commands, and a box that shows whether its output has arrived. It accepts either. */
export class OutputBox {
  readonly root: HTMLElement;
  readonly #kind: OutputKind;
  readonly #handlers: OutputBoxHandlers;
  /** Gives a touch screen somewhere to paste. It never keeps any text. */
  readonly #field = createElement('textarea', undefined);
  readonly #content = createElement('div', undefined);
  readonly #picker = createElement('input', undefined);

  constructor(kind: OutputKind, handlers: OutputBoxHandlers) {
    const { command, ordinal } = STEPS[kind];
    this.#kind = kind;
    this.#handlers = handlers;
    const field = Object.assign(this.#field, {
      ariaLabel: `Paste the ${ordinal} output`,
      autocomplete: 'off',
      spellcheck: false,
      translate: false,
      inputMode: 'none',
    });
    // The page handles `paste`, but some phone keyboards insert the clipboard without that event.
    const takeText = (): void => {
      const text = field.value;
      field.value = '';
      if (text.trim().length > 1) handlers.receive([text]);
    };
    // Clearing the field would cancel an input method's composition, so wait until that ends.
    field.addEventListener('input', (event) => (event as InputEvent).isComposing || takeText());
    field.addEventListener('compositionend', takeText);
    const picker = Object.assign(this.#picker, { type: 'file', multiple: true, hidden: true });
    picker.addEventListener('change', () => {
      handlers.receive([...(picker.files ?? [])]);
      picker.value = '';
    });
    this.root = createElement(
      'li',
      undefined,
      createCommand(command, `the ${ordinal} command`),
      createElement('div', styles['box'], field, this.#content, picker),
    );
  }

  /** Shows what is known about `cluster`. Returns the same as a sentence, or '' if nothing is. */
  render(received: ReceivedOutputs, cluster: ImportedCluster | undefined): string {
    const { command, ordinal, purpose } = STEPS[this.#kind];
    const hasOutput = received[this.#kind].length > 0;
    const isReceived = hasOutput && cluster && !cluster.missingCommands.includes(command);
    const waiting = hasOutput ? 'The output so far does not fully describe this cluster.' : purpose;
    const [title, detail] = isReceived
      ? describeReceived(this.#kind, cluster)
      : [`Paste or drop the ${ordinal} output`, waiting];
    const actions = [
      ...(isReceived ? [] : [createTextButton('Choose a file', () => this.#picker.click())]),
      ...(hasOutput ? [createTextButton('Clear', () => this.#handlers.clear())] : []),
    ];
    const hadFocus = this.#content.contains(document.activeElement);
    this.#content.replaceChildren(
      isReceived ? createChips(this.#kind, cluster) : createDrillIcon('paste'),
      createElement('h3', undefined, ...(isReceived ? [createIcon('done')] : []), title),
      createElement('p', undefined, createElement('span', undefined, detail), ...actions),
    );
    this.root.toggleAttribute('data-received', Boolean(isReceived));
    if (hadFocus) this.#field.focus();
    return isReceived ? `${title}. ${detail}` : '';
  }
}
