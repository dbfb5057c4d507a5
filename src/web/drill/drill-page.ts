/**
 * The screen at `#q=drill`. It shows the report if the player's run has a deployment, and otherwise
 * the import form. Every step is therefore a link, which gives Share, the Back button and the
 * workbench the anonymous cluster. The user's names stay in this page's memory (`ReportList`).
 */
import type { AppServices } from '../../app/app.ts';
import { nextTask } from '../../app/clock/next-task.ts';
import { EVENTS_PER_CLOCK_CHECK, TimeSlice } from '../../app/clock/sliced-task.ts';
import type { Scene } from '../../graphics/scene/drawing/display-list.ts';
import type { Theme } from '../../graphics/scene/theme/palettes.ts';
import { OperationsPage } from '../incidents/operations-page.ts';
import type { PageShell } from '../landing/landing-page.ts';
import styles from './drill-page.module.css';
import { IMPORT_HEADLINE, ImportForm } from './import-form.ts';
import { type DrillInput, inbox, sendToDrill } from './inbox.ts';
import { Report, ReportList } from './report.ts';
import { summarize } from './report-text.ts';
import { ReportView } from './report-view.ts';
import { TopologyPicture } from './topology-picture.ts';

export class DrillPage extends OperationsPage {
  readonly #app: AppServices;
  readonly #stage: HTMLElement;
  readonly #reports = new ReportList();
  readonly #form = new ImportForm((cluster) => this.#open(new Report(cluster)));
  readonly #picture = new TopologyPicture();
  /** Null while the form is shown. */
  #view: ReportView | null = null;
  #isRunning = false;
  /** The Watch link that the user followed, which gets the focus back. */
  #watchLink: HTMLElement | null = null;

  constructor(app: AppServices, shell: PageShell) {
    super(shell, styles['drill']);
    this.#app = app;
    this.#stage = shell.stage;
    app.questions.subscribe(() => this.#sync());
    this.#stage.addEventListener('click', ({ target }) => {
      this.#watchLink = target instanceof Element ? target.closest('td a') : null;
    });
    // These listeners capture, so that they run before the app's own handlers for files and text.
    for (const type of ['dragover', 'dragleave', 'drop'] as const)
      addEventListener(type, (event) => this.#onDrag(event), true);
    addEventListener('paste', (event) => this.#onPaste(event), true);
  }

  get says(): string {
    return this.#view ? summarize(this.#view.report).headline : IMPORT_HEADLINE;
  }

  override show(on: boolean): void {
    super.show(on);
    this.#sync();
    // The caller is about to focus the main area. The headline or the last Watch link is more useful.
    queueMicrotask(() => {
      if (document.activeElement === this.#stage) this.#focusContent();
    });
  }

  override snapshot(theme: Theme): Scene | null {
    return this.#view && this.#picture.snapshot(theme);
  }

  #open(report: Report): void {
    this.#reports.add(report);
    this.#app.links.open(report.link);
  }

  #openForm(isAnother: boolean): void {
    if (isAnother) this.#form.startOver();
    void this.#app.questions.open('drill', true);
  }

  /** Shows the form or the report that the player's run calls for. */
  #sync(): void {
    const { player, questions, store } = this.#app;
    const { question, sliderSteps } = store.getState();
    if (!this.root.isConnected || question !== 'drill' || questions.question !== null) return;
    const topology = player.run().scenario.config.deployment?.instances;
    const report = topology && this.#reports.find(topology, sliderSteps);
    if (report !== this.#view?.report || !this.#stage.hasChildNodes()) this.#render(report);
    if (report) void this.#runDrills();
    else if (inbox.length > 0) void this.#form.receive(inbox.splice(0));
  }

  #render(report: Report | undefined): void {
    const isFirstRender = !this.#stage.hasChildNodes();
    this.#view = report
      ? new ReportView(report, this.#picture.root, {
          open: (next) => this.#open(next),
          openForm: (isAnother) => this.#openForm(isAnother),
          openWorkbench: () => void this.#app.commands.find(({ id }) => id === 'simple')?.run(),
        })
      : null;
    const { root, footerItems } = this.#view ?? this.#form;
    this.#stage.replaceChildren(root);
    this.footer.replaceChildren(...footerItems);
    this.root.scrollTop = 0;
    if (report) this.#picture.show(report.cluster);
    if (!isFirstRender) this.#focusContent();
  }

  #focusContent(): void {
    if (this.#watchLink?.isConnected) this.#watchLink.focus();
    else this.#stage.querySelector('h2')?.focus({ preventScroll: true });
  }

  /** Simulates in short slices for as long as a report on screen is incomplete. */
  async #runDrills(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    const slice = new TimeSlice(() => performance.now());
    try {
      while (this.#view && this.root.isConnected) {
        const { report } = this.#view;
        this.#view.update();
        if (report.isComplete) return;
        // The original comes first, because each row is compared with it.
        const { runner } = report.original?.isComplete === false ? report.original : report;
        await nextTask();
        slice.start();
        while (!runner.advance(EVENTS_PER_CLOCK_CHECK) && !slice.isExpired());
      }
    } catch (error) {
      this.#view?.showFailure(error);
    } finally {
      this.#isRunning = false;
    }
  }

  #receive(inputs: readonly DrillInput[]): void {
    if (this.#view) void sendToDrill(this.#app.questions, inputs);
    else void this.#form.receive(inputs);
  }

  /** Takes over a drop or paste of files or text. */
  #take(event: Event, data: DataTransfer | null): void {
    event.preventDefault();
    event.stopPropagation();
    const files = [...(data?.files ?? [])];
    this.#receive(files.length > 0 ? files : [data?.getData('text') ?? '']);
  }

  #onDrag(event: DragEvent): void {
    const { type, dataTransfer } = event;
    // On the report, dragged text is more likely one of its own links or names.
    if (!this.root.isConnected || (this.#view && !dataTransfer?.types.includes('Files'))) return;
    this.root.toggleAttribute('data-dragging', type === 'dragover');
    if (type === 'drop') this.#take(event, dataTransfer);
    else event.preventDefault();
  }

  #onPaste(event: ClipboardEvent): void {
    const { target } = event;
    const isInDialog = target instanceof Element && target.closest('[role=dialog], dialog');
    if (this.root.isConnected && !isInDialog) this.#take(event, event.clipboardData);
  }
}
