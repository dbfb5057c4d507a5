/** Links to the static reference pages. */
export const ReferenceLinks = () => (
  <>
    <a href="glossary.html">Glossary</a>
    <a href="papers.html">Guide to the papers</a>
  </>
);
