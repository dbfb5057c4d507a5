import type { Run } from '../../scenario/run.ts';
import type { Question } from '../kit/question.ts';
import { isIncidentName, isStepName, type LessonName, lessonKindOf } from '../names.ts';
import { STORY } from '../story/order.ts';

/**
 * Each question is imported on demand from its folder. The tables hold no imports, because the saved
 * page and the static pages read them and must be single files. The first screen has no question.
 */
async function importQuestion(name: LessonName): Promise<Question | null> {
  if (lessonKindOf(name) !== 'question' || name === 'own') return null;
  const folder: Promise<{ readonly question: Question }> = STORY.some((row) => row.name === name)
    ? import(`../story/${name}/index.ts`)
    : import(`../questions/${name}/index.ts`);
  return (await folder).question;
}

const importIncidents = () => import('../adapters/incident/load-incident.ts');
const importDrill = () => import('../adapters/incident/drill-question.ts');
const importStep = async (name: LessonName) =>
  lessonKindOf(name) === 'puzzle'
    ? (await import('../adapters/puzzle/puzzle-question.ts')).findPuzzleQuestion
    : (await import('../adapters/chapter/step-question.ts')).findStepQuestion;

/** Loads the code that `loadQuestion` needs, without creating the question. */
export async function prefetchQuestion(name: LessonName, hasRun: boolean): Promise<void> {
  if (isIncidentName(name)) await importIncidents();
  else if (isStepName(name)) await importStep(name);
  else if (name === 'drill' && hasRun) await importDrill();
  else await importQuestion(name);
}

/**
 * Loads the question called `name`. Returns null for screens that are implemented elsewhere
 * (`your-write`, `own`, `answers`, `incidents` and the drill's report), and for an unknown step or
 * puzzle. `linkedRun` is the run of the link that
 * named the question, if any. A drill is played only if its link supplies a deployment and a fault.
 */
export async function loadQuestion(name: LessonName, linkedRun?: Run): Promise<Question | null> {
  if (isIncidentName(name)) return (await importIncidents()).createIncidentQuestion(name);
  if (isStepName(name)) return (await importStep(name))(name);
  if (name === 'drill' && linkedRun?.scenario.config.deployment && linkedRun.interventions[0])
    return (await importDrill()).createDrillQuestion(linkedRun);
  return importQuestion(name);
}
