import type { QuestionScreenName } from '../../../lessons/questions/names.ts';
import type { StoryStepRef } from '../../../lessons/steps/step-ref.ts';
import type { ViewTab } from '../views.ts';

/** A link that could not be opened, with the error message and the link's original text. */
export interface LinkProblem {
  readonly message: string;
  readonly raw: string;
  /** True if the link requires a newer version of the app. */
  readonly needsUpdate: boolean;
}

/** A screen that shows a run. `question` includes the first screen, the incidents and the drill. */
export type RunScreen =
  | { readonly kind: 'question'; readonly question: QuestionScreenName }
  | { readonly kind: 'workbench'; readonly view: ViewTab }
  | { readonly kind: 'puzzle'; readonly view: ViewTab; readonly id: string }
  | {
      readonly kind: 'chapter';
      readonly view: ViewTab;
      readonly step: StoryStepRef;
      readonly isSimple: boolean;
    };

/** Each screen has its own entry in the browser's history. */
export type Screen = RunScreen | { readonly kind: 'linkProblem'; readonly problem: LinkProblem };

export const FIRST_SCREEN: RunScreen = { kind: 'question', question: 'copies' };
export const WORKBENCH_SCREEN: RunScreen = { kind: 'workbench', view: 'cluster' };

/** True if the screen uses the landing page's layout instead of the workbench's. */
export const isSimpleScreen = (screen: Screen): boolean =>
  screen.kind === 'question' || (screen.kind === 'chapter' && screen.isSimple);

/** Returns the screen that shows any run in the same layout, without a lesson. */
export const plainScreenFor = (screen: Screen): RunScreen =>
  isSimpleScreen(screen) ? FIRST_SCREEN : WORKBENCH_SCREEN;
