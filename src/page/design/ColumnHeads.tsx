import type { ReactNode } from 'react'

/** The head of a table whose columns need nothing but their titles. */
export const ColumnHeads = ({ titles }: { titles: readonly ReactNode[] }) => (
  <thead>
    <tr>
      {titles.map((title, i) => (
        <th key={i} scope="col">
          {title}
        </th>
      ))}
    </tr>
  </thead>
)
