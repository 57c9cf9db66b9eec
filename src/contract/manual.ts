/** The docs, as a site has them. */
export interface Manual {
  /** The index comes first. */
  pages: ManualPage[]
  /** The headings of the index, with the pages under each. */
  contents: { title: string; entries: { route: string; title: string }[] }[]
}

export interface ManualPage {
  route: string
  /** One for each heading. The first has the page's title. `html` does not include the heading. */
  sections: { id: string; level: number; title: string; html: string }[]
}
