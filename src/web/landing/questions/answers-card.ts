import type { Command } from '../../../app/commands/command.ts';
import type { QuestionController } from '../../../app/questions/asking.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { createButton, createElement, createSvg } from '../../../graphics/host/dom.ts';
import { markGlossaryTerms } from '../../../graphics/host/terms.ts';
import type { DisplayItem, Scene } from '../../../graphics/scene/drawing/display.ts';
import { createQuestionViewport } from '../../../graphics/scene/world/question-room.ts';
import { adjacentQuestionScreen, type QuestionName } from '../../../lessons/questions/names.ts';
import { QUESTION_SUMMARIES } from '../../../lessons/questions/words.ts';
import type { CaptionTerm } from '../../../text/terms.ts';
import { qrCode } from '../qr-code.ts';
import landingStyles from '../simple.module.css';
import type { PageDisplayOptions, Surrounding } from '../simple-stage.ts';
import styles from './answers-card.module.css';
import { listenForClicker } from './clicker.ts';
import { glyphOf } from './glyphs.ts';
import { QuestionBar } from './question-bar.ts';
import questions from './questions.module.css';
import { referenceLinks } from './reference-links.ts';

interface CardParts {
  readonly player: RunPlayer;
  readonly questions: QuestionController;
  readonly commands: readonly Command[];
}

const PRINTER = 'M7 8V4h10v4M7 16H4V8h16v8h-3M7 13h10v7H7z';

/** A plain click resumes the question where the user left it. With a modifier key, the browser opens its address. */
function questionLink(
  name: QuestionName,
  title: string,
  open: (name: QuestionName) => void,
): HTMLAnchorElement {
  const link = createElement('a', undefined, title);
  link.href = `#q=${name}`;
  link.addEventListener('click', (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    open(name);
  });
  return link;
}

/** All answers, in the place of the stage. On paper the questions stand at the left of a fold, and ask. */
export class AnswersCard {
  readonly root: HTMLElement;
  readonly says = 'How Amazon Aurora stores your data';
  readonly #container: HTMLElement;

  constructor(
    container: HTMLElement,
    { player, questions: asking, commands }: CardParts,
    { header, stage }: Surrounding,
  ) {
    this.#container = container;
    const printing = createButton(
      `${landingStyles['button']} ${landingStyles['line']}`,
      () => void commands.find(({ id }) => id === 'print')?.run(),
      createSvg('0 0 24 24', PRINTER),
      createElement('span', undefined, 'Print'),
    );
    printing.ariaLabel = 'Print';
    header.firstElementChild?.after(printing);
    const go = (by: 1 | -1): void => {
      const next = adjacentQuestionScreen('answers', by);
      if (next) void asking.open(next);
    };
    const bar = new QuestionBar(player, { go, skip: () => {} });
    bar.show('answers', { headline: this.says, detail: '', isAnswered: true });
    stage.append(this.#head(), ...this.#createAnswerList((name) => void asking.open(name)));
    const regions = { header, stage, playback: bar.root };
    for (const [id, region] of Object.entries(regions)) Object.assign(region, { id, tabIndex: -1 });
    this.root = createElement(
      'div',
      `${landingStyles['simple']} ${questions['asking']} ${styles['answers']}`,
      ...Object.values(regions),
    );
    new ResizeObserver(([seen]) => {
      const { width = 0, height = 0 } = seen?.contentRect ?? {};
      this.root.toggleAttribute('data-narrow', createQuestionViewport(width, height).narrow);
    }).observe(this.root);
    listenForClicker({
      isOn: () => this.root.isConnected && 'hall' in this.root.dataset,
      onward: () => go(1),
      back: () => go(-1),
      leave: () => void commands.find(({ id }) => id === 'presenting')?.run(),
    });
  }

  /** For people who sit further away: the card alone. */
  wear({ presents }: Pick<PageDisplayOptions, 'presents'>): void {
    this.root.toggleAttribute('data-hall', presents);
  }

  /** Where the sheet came from, for whoever finds it. */
  #head(): HTMLElement {
    const title = createElement('h2', undefined, this.says);
    title.id = 'says';
    const address = `${location.host}${location.pathname}#q=1`;
    const invites = createElement(
      'p',
      undefined,
      'Try it yourself',
      createElement('b', undefined, address),
    );
    const code = qrCode(`${location.protocol}//${address}`);
    return createElement('div', styles['head'], title, invites, code ?? '');
  }

  #createAnswerList(open: (name: QuestionName) => void): readonly HTMLElement[] {
    const seen = new Set<CaptionTerm>();
    const rows = QUESTION_SUMMARIES.map(({ name, question, answer }) =>
      createElement(
        'li',
        undefined,
        glyphOf(name),
        questionLink(name, question, open),
        createElement('h2', undefined, ...markGlossaryTerms(answer, seen)),
      ),
    );
    const more = createElement('nav', undefined, ...referenceLinks());
    more.ariaLabel = 'Reference';
    const fold = createElement('p', styles['fold'], 'Fold here to quiz yourself.');
    return [createElement('ol', undefined, ...rows), more, fold];
  }

  show(on: boolean): void {
    if (on) this.#container.append(this.root);
    else this.root.remove();
  }

  /** There is no picture of a moment. */
  snapshot(): Scene | null {
    return null;
  }

  displayList(): readonly DisplayItem[] {
    return [];
  }
}
