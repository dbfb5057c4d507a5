/**
 * The screens for engineers who operate Aurora, built with plain DOM: the list of incidents, the
 * screen that plays an incident or a drill, and the drill's import form and report.
 */
import type { AppServices } from '../../app/app.ts';
import type { OperationsScreenName } from '../../lessons/questions/names.ts';
import type { PageShell } from '../landing/landing-page.ts';
import type { OperationsPage } from './operations-page.ts';

/** Loads and creates each screen when it is first needed. */
export class OperationsPages {
  readonly #app: AppServices;
  readonly #createShell: () => PageShell;
  #list: OperationsPage | null = null;
  #incident: OperationsPage | null = null;
  #drill: OperationsPage | null = null;

  constructor(app: AppServices, createShell: () => PageShell) {
    this.#app = app;
    this.#createShell = createShell;
  }

  async pageFor(name: OperationsScreenName): Promise<OperationsPage> {
    if (name === 'incidents') {
      const { IncidentListPage } = await import('./incident-list.ts');
      this.#list ??= new IncidentListPage(this.#createShell());
      return this.#list;
    }
    const isDrillReport = (): boolean => name === 'drill' && this.#app.questions.question === null;
    if (isDrillReport()) {
      const { DrillPage } = await import('../drill/drill-page.ts');
      this.#drill ??= new DrillPage(this.#app, this.#createShell());
      // A link to one drill may have been opened while the page was loading.
      return isDrillReport() ? this.#drill : this.pageFor(name);
    }
    const { IncidentPage } = await import('./incident-page.ts');
    this.#incident ??= new IncidentPage(this.#app, this.#createShell());
    return isDrillReport() ? this.pageFor(name) : this.#incident;
  }
}
