import type { Command } from '../../app/commands/command.ts';
import type { QuestionController } from '../../app/questions/question-controller.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { createButton, createElement, createSvg } from '../../graphics/host/dom.ts';
import { markGlossaryTerms } from '../../graphics/host/terms.ts';
import type { DisplayItem, Scene } from '../../graphics/scene/drawing/display-list.ts';
import { createQuestionViewport } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  adjacentQuestionScreen,
  type QuestionName,
  questionFragment,
} from '../../lessons/questions/names.ts';
import { QUESTION_SUMMARIES } from '../../lessons/questions/question-text.ts';
import type { CaptionTerm } from '../../text/terms.ts';
import landingStyles from '../landing/landing.module.css';
import type { PageDisplayOptions, PageShell } from '../landing/landing-page.ts';
import { createQrCodeSvg } from '../landing/qr-code.ts';
import styles from './answers-card.module.css';
import { createQuestionGlyph } from './glyphs.ts';
import { listenForPresenterKeys } from './presenter-keys.ts';
import { QuestionNavBar } from './question-bar.ts';
import questionStyles from './questions.module.css';
import { createReferenceLinks } from './reference-links.ts';

interface AnswersCardDeps {
  readonly player: RunPlayer;
  readonly questions: QuestionController;
  readonly commands: readonly Command[];
}

const PRINTER_ICON_PATH = 'M7 8V4h10v4M7 16H4V8h16v8h-3M7 13h10v7H7z';

/**
 * Creates a link to a question. A plain click resumes the question where the user left it; with a
 * modifier key, the browser follows the URL.
 */
function createQuestionLink(
  name: QuestionName,
  title: string,
  open: (name: QuestionName) => void,
): HTMLAnchorElement {
  const link = createElement('a', undefined, title);
  link.href = questionFragment(name);
  link.addEventListener('click', (event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    open(name);
  });
  return link;
}

/**
 * The screen that lists all twelve answers. When printed, the questions are left of a fold line, so
 * the sheet can be used as a quiz.
 */
export class AnswersCard {
  readonly root: HTMLElement;
  readonly says = 'How Amazon Aurora stores your data';
  readonly #container: HTMLElement;

  constructor(
    container: HTMLElement,
    { player, questions, commands }: AnswersCardDeps,
    { header, stage }: PageShell,
  ) {
    this.#container = container;
    const printButton = createButton(
      `${landingStyles['button']} ${landingStyles['line']}`,
      () => void commands.find(({ id }) => id === 'print')?.run(),
      createSvg('0 0 24 24', PRINTER_ICON_PATH),
      createElement('span', undefined, 'Print'),
    );
    printButton.ariaLabel = 'Print';
    header.firstElementChild?.after(printButton);
    const navigate = (direction: 1 | -1): void => {
      const next = adjacentQuestionScreen('answers', direction);
      if (next) void questions.open(next);
    };
    const bar = new QuestionNavBar(player, { navigate, skip: () => {} });
    bar.render('answers', { headline: this.says, detail: '', isAnswered: true });
    stage.append(
      this.#createHeading(),
      ...this.#createAnswerList((name) => void questions.open(name)),
    );
    const regions = { header, stage, playback: bar.root };
    for (const [id, region] of Object.entries(regions)) Object.assign(region, { id, tabIndex: -1 });
    this.root = createElement(
      'div',
      `${landingStyles['landing']} ${questionStyles['page']} ${styles['answers']}`,
      ...Object.values(regions),
    );
    new ResizeObserver(([seen]) => {
      const { width = 0, height = 0 } = seen?.contentRect ?? {};
      this.root.toggleAttribute('data-narrow', createQuestionViewport(width, height).narrow);
    }).observe(this.root);
    listenForPresenterKeys({
      isActive: () => this.root.isConnected && 'projector' in this.root.dataset,
      next: () => navigate(1),
      back: () => navigate(-1),
      exit: () => void commands.find(({ id }) => id === 'presenting')?.run(),
    });
  }

  /** In presentation mode, shows only the answers and hides the controls. */
  setDisplayOptions({ isPresenting }: Pick<PageDisplayOptions, 'isPresenting'>): void {
    this.root.toggleAttribute('data-projector', isPresenting);
  }

  /** Creates the printed sheet's heading, with a URL and a QR code that lead back to the app. */
  #createHeading(): HTMLElement {
    const title = createElement('h2', undefined, this.says);
    title.id = 'headline';
    const address = `${location.host}${location.pathname}#q=1`;
    const invitation = createElement(
      'p',
      undefined,
      'Try it yourself',
      createElement('b', undefined, address),
    );
    const code = createQrCodeSvg(`${location.protocol}//${address}`);
    return createElement('div', styles['head'], title, invitation, code ?? '');
  }

  #createAnswerList(open: (name: QuestionName) => void): readonly HTMLElement[] {
    const seen = new Set<CaptionTerm>();
    const rows = QUESTION_SUMMARIES.map(({ name, question, answer }) =>
      createElement(
        'li',
        undefined,
        createQuestionGlyph(name),
        createQuestionLink(name, question, open),
        createElement('h2', undefined, ...markGlossaryTerms(answer, seen)),
      ),
    );
    const more = createElement('nav', undefined, ...createReferenceLinks());
    more.ariaLabel = 'Reference';
    const fold = createElement('p', styles['fold'], 'Fold here to quiz yourself.');
    return [createElement('ol', undefined, ...rows), more, fold];
  }

  show(on: boolean): void {
    if (on) this.#container.append(this.root);
    else this.root.remove();
  }

  /** Returns null, because this screen has no canvas picture to export. */
  snapshot(): Scene | null {
    return null;
  }

  displayList(): readonly DisplayItem[] {
    return [];
  }
}
