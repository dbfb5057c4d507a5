/** A link shown below the caption's text. */
export type CaptionLink = readonly [label: string, onClick: () => void];
