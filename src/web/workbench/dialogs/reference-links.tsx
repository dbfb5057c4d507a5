/** Links to the static reference pages beside the app. */
export const ReferenceLinks = () => (
  <p>
    Look up a term in the <a href="./glossary.html">glossary</a>, or run a section, figure, or table
    from the <a href="./papers.html">guide to the papers</a>.
  </p>
);
