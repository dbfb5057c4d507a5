import { expect, it } from 'vitest';
import { packTour } from '../../../scenario/tours/tour-link.ts';
import { writeTalk } from './script.testkit.ts';

it('is what the script makes of the current engine', async () => {
  const packed = packTour(await writeTalk());
  await expect(`${JSON.stringify({ packed })}\n`).toMatchFileSnapshot(
    '../../../scenario/prebuilt/talk.json',
  );
});
