import { describe, expect, it } from 'vitest';
import { TourDraft } from './tour-draft.ts';

function openTwoTabs() {
  const items = new Map<string, string>();
  const quota = { isExceeded: false };
  const storage = () => ({
    getItem: (key: string) => items.get(key) ?? null,
    setItem(key: string, value: string) {
      if (quota.isExceeded) throw new Error('quota exceeded');
      items.set(key, value);
    },
  });
  const [one, two] = [new TourDraft(storage), new TourDraft(storage)];
  for (const link of 'abc') one.add({ link });
  const [a, b, c] = one.reload().moments.map(({ id }) => id) as [number, number, number];
  const stored = () =>
    new TourDraft(storage)
      .reload()
      .moments.map(({ link, caption }) => link + caption)
      .join(' ');
  return { one, two, a, b, c, stored, quota };
}

describe('TourDraft', () => {
  it('keeps the edits of two tabs', () => {
    const { one, two, a, b, c, stored } = openTwoTabs();
    two.add({ link: 'd' });
    one.remove(a);
    two.setCaption(b, '!');
    two.move(a, 1);
    one.move(c, -1);
    one.move(c, -1);
    expect(stored()).toBe('c b! d');
  });

  it('undoes each loss in turn, and keeps later work', () => {
    const { one, a, b, stored } = openTwoTabs();
    one.remove(b);
    one.replaceMoment(a, { link: 'x' });
    one.setCaption(a, '!');
    one.replace({ title: 'Theirs', moments: [{ link: 'y', caption: '' }] });
    one.add({ link: 'z' });
    for (const expected of ['y z', 'x! c z', 'a! c z', 'a! b c z', 'a! b c z']) {
      expect(stored()).toBe(expected);
      one.undo();
    }
  });

  it.each<[string, (draft: TourDraft, id: number) => void, string]>([
    ['an addition', (draft) => draft.add({ link: 'x' }), 'a b c d x e'],
    ['a caption', (draft, id) => draft.setCaption(id, '!'), 'a! b c d e'],
    ['a move', (draft, id) => draft.move(id, 1), 'b a c d e'],
    ['a removal', (draft, id) => draft.remove(id), 'b c d e'],
    ['a deletion', (draft) => draft.replace(), 'd e'],
  ])('keeps another tab’s moments after it failed to save %s', (_, edit, expected) => {
    const { one, two, a, stored, quota } = openTwoTabs();
    quota.isExceeded = true;
    edit(one, a);
    quota.isExceeded = false;
    two.add({ link: 'd' });
    one.add({ link: 'e' });
    expect([stored(), one.state.getState().isSaved]).toEqual([expected, true]);
  });

  it('keeps edits that the browser refuses to store, and says so', () => {
    const draft = new TourDraft(() => ({
      getItem: () => '{"title":"Old","moments":[]}',
      setItem: () => {
        throw new Error('quota exceeded');
      },
    }));
    draft.setTitle('New');
    draft.add({ link: 'a' });
    expect(draft.state.getState()).toMatchObject({
      isSaved: false,
      draft: { title: 'New', moments: [{ link: 'a' }] },
    });
  });
});
