import type { ComponentType } from 'react';

const LOADERS = {
  // `App` renders the sandbox itself.
  first: async () => (await import('../questions/sandbox-connections.tsx')).PreloadStory,
  question: async () => (await import('../questions/question-screen.tsx')).QuestionScreen,
  chapter: async () => (await import('./chapter-screen.tsx')).ChapterScreen,
  course: async () => (await import('../course/course-screen.tsx')).CourseScreen,
  answers: async () => (await import('../questions/answers-screen.tsx')).AnswersScreen,
  incidents: async () => (await import('../incidents/incident-list-screen.tsx')).IncidentListScreen,
  incident: async () => (await import('../incidents/incident-screen.tsx')).IncidentScreen,
  drill: async () => (await import('../drill/drill-screen.tsx')).DrillScreen,
  practice: async () => (await import('../practice/practice-screen.tsx')).PracticeScreen,
  log: async () => (await import('../edited-log/log-screen.tsx')).LogScreen,
  workbench: async () => (await import('../workbench/workbench-screen.tsx')).WorkbenchScreen,
  linkProblem: async () => (await import('../notices/link-problem.tsx')).LinkErrorPage,
};

/** Names the component that renders a screen. */
export type ScreenModule = keyof typeof LOADERS;

const components = new Map<ScreenModule, ComponentType>();

export async function loadScreen(module: ScreenModule): Promise<void> {
  components.set(module, await LOADERS[module]());
}

/** Returns undefined until `loadScreen` has resolved. */
export const loadedScreen = (module: ScreenModule): ComponentType | undefined =>
  components.get(module);
