name: Wrong claim
description: Report a caption, picture or page of the manual that says something false.
title: "Wrong claim: "
body:
  - type: textarea
    id: link
    attributes:
      label: Link
      description: >-
        Pause where you see the claim, and copy the link from Share. A link to your own computer is fine, because the part
        after # holds the whole run, including any SQL and data that you entered. For the manual, link to the section.
    validations:
      required: true
  - type: textarea
    id: sentence
    attributes:
      label: The sentence
      description: Quote it exactly, and say what would be right. If a picture or a number is wrong, add a screenshot.
    validations:
      required: true
  - type: textarea
    id: source
    attributes:
      label: Source
      description: >-
        Name a section of an Aurora paper, a page of AWS's or MySQL's documentation, or a measurement and how you made it.
        If the sentence contradicts the run itself, say where the run shows otherwise.
    validations:
      required: true
