/** Where the reader is, such as “Part 2 of 7” and its question. */
export interface Place {
  readonly section?: string | undefined;
  readonly title: string;
}

export const HOME_PLACE: Place = { title: 'How Amazon Aurora stores your data' };

export const formatPlace = ({ section, title }: Place): string =>
  section ? `${section} · ${title}` : title;
