import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { listSlowTests } from '../build/slow-tests.ts';
import { TEST_PROJECTS } from './projects.ts';

const rankOf = ({ project }: TestSpecification): number =>
  TEST_PROJECTS.findIndex(({ name }) => name === project.name);

/**
 * Runs the slow test files last, in the order of slow-tests.txt. In a fresh checkout, Vitest would
 * order them by size, and some of the longest tests are small files that would then run alone.
 * Each project's files stay together, because a worker restarts whenever the project changes.
 */
export class ListOrderSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const listed = listSlowTests('src');
    const indexOf = ({ moduleId }: TestSpecification): number =>
      listed.findIndex((path) => moduleId.endsWith(`/${path}`));
    return (await super.sort(files)).toSorted(
      (a, b) => rankOf(a) - rankOf(b) || indexOf(a) - indexOf(b),
    );
  }
}
