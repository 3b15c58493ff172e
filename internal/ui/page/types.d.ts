// The types of the page's scripts. Those that come as JSON are documented in package explore.

type Constants = Record<string, string>;
type Subject = { model: string; bug?: string; constants: Constants; chosen?: string[] };
type Query = { reach?: string; situation?: string };
type Faults = { cut?: Span[]; down?: Span[]; dropped?: Span[] };
type Question = Subject & Faults & {
  path?: string;
  find?: string;
  raise?: string;
  onward?: number;
  draw?: boolean;
  stage?: boolean;
  skip?: number;
  question?: Query;
  save?: boolean;
};
/** What a link says. */
type Link = Subject & Faults & {
  path?: string;
  step?: string;
  find?: string;
  scenario?: string;
  told?: Told;
};
/** The answer of a search, with a note on what was asked. */
type Told = { answer?: string; refuted?: boolean; note?: string };
/** A fault is in force from state `from` to the one before `until`. The node of a dropped message is its key. */
type Span = { node: string; from?: number; until?: number };
/** What is cut off, down or dropped from the state with the number `from` on. */
type Outage = { from: number; cut?: string[]; down?: string[]; dropped?: string[] };

type Message = { from: string; to: string; text: string };
type Violation = { property: string; message: string };
type Variable = { name: string; value: string; changed?: boolean; was?: string };
type Traffic = { event?: string; bookkeeping?: boolean; sent?: Message[]; received?: Message[]; learned?: Message[] };
type Step = {
  path: string;
  label: string;
  named?: string;
  rule?: string;
  process?: string;
  sentence?: string;
  changes: string;
  violated?: Violation[];
  wrong?: string;
  traffic: Traffic;
};
type Cell = { Text: string; Color: number; Marked: boolean; Wrong: boolean; Linked: boolean; Joined: boolean };
type Row = { Name: string; Role: string; Badges?: string[]; Cells?: Cell[]; Down?: boolean; Faulty?: boolean };
type Picture = { Columns?: string[]; Rows?: Row[]; Key?: string[]; Warning: string };
type Bound = { label: string; named?: string; needs: string; event?: string };
type Limit = { name: string; value: number; counts?: string };
type View = {
  constants?: Record<string, string>;
  chosen?: string[];
  path: string;
  title: string;
  values: Constants;
  omitted?: string[];
  answer?: string;
  refuted?: boolean;
  incomplete?: boolean;
  reached?: boolean;
  saved?: string;
  steps: Step[];
  processes: { name: string; variables: Variable[] }[];
  variables: Variable[];
  messages: Message[];
  next: Step[];
  more?: number;
  end?: string;
  properties: { name: string; doc?: string; witness?: boolean }[];
  drawings?: { spaceTime?: string; panels?: string };
  stage: {
    skipped?: number;
    picture?: Picture;
    network?: boolean;
    repeats?: string[];
    bounds?: Bound[];
    limits?: Record<string, Limit[]>;
    names?: Record<string, string>;
  };
};
type Model = {
  name: string;
  doc: string;
  topic?: string;
  constants: { name: string; doc: string; default: string; values: string[] }[];
  bugs: { name: string; doc: string }[];
  questions?: { field: keyof Query; flag: string; example?: string }[];
  preferred?: Record<string, Constants>;
};

/** A prepared run: see internal/ui/site. An act begins in the state with the number `from`. */
type Act = Outage & { say: string };
type Scenario = Subject & { name: string; title: string; about: string; path: string; acts: Act[]; picture?: string };

/** A message on its way, since the step with the number `born`. It arrives at progress 1. */
type Flight = { message: Message; progress: number; latency: number; born: number; repeat: boolean };

/** What the user can do. main.js provides it to the parts of the page. */
type Moves = {
  take(step: Step): void;
  show(at: number): void;
  /** Raises the bound that refuses the step with this label, and keeps the run. */
  raise(label: string): void;
  open(link: Link): void;
  /** Searches from the initial state, and keeps the run unless another is found. */
  search(find: string): void;
  /** Changes what is withheld, after taking a step if one is given. */
  withhold(change: () => void, step?: Step): void;
};

/** The backend: see page.go. */
declare const mcheck: {
  models(): Promise<Model[]>;
  answer(question: Question): Promise<View>;
  cancel?(): void;
  fixed?: Link;
  scenarios?: Scenario[];
};
