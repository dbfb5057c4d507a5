import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { TEST_PROJECTS } from './projects.ts';

const rankOf = ({ project }: TestSpecification): number =>
  TEST_PROJECTS.findIndex(({ name }) => name === project.name);

/** Keeps each project's files together, because a worker restarts whenever the project changes. */
export class ProjectOrderSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}
