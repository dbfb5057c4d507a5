import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';

it('lists recent events, plus older events that changed the cluster', async () => {
  const { app, api } = await createPausedTestApp();
  await api.open('six-copies');
  for (const target of ['R1', 'W']) await api.intervene({ op: 'crash', target });
  // One minute of health checks and unanswered requests produces tens of thousands of events.
  await api.seek(60_000_000);
  const { eventRows, eventRowsClipped, caption } = app.store.getState().summary;
  expect(eventRowsClipped).toBe(true);
  const sentences = eventRows.map((each) => each.sentence);
  for (const part of ['Writer crashed', 'R1 crashed', 'Control plane creates W2'])
    expect(sentences.some((each) => each.startsWith(part))).toBe(true);
  expect(caption).toMatch(/^W2 /);
  const counts = eventRows.map(({ count }) => count);
  expect(counts).toEqual(counts.toSorted((a, b) => a - b));
  expect(new Set(eventRows.map(({ key }) => key)).size).toBe(eventRows.length);
});
