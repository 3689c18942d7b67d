//! The tantivy full-text index, with one document per event. Besides the indexed words, a document holds only its
//! number in the event table, the event's id, and a hash of its text, which shows at start-up whether it is out of
//! date.

use std::path::{Path, PathBuf};

use booking::ids::EventId;
use serde::{Deserialize, Serialize};
use tantivy::directory::MmapDirectory;
use tantivy::schema::{
    FAST, Field, INDEXED, IndexRecordOption, NumericOptions, Schema, TextFieldIndexing, TextOptions,
};
use tantivy::tokenizer::{PreTokenizedString, Token};
use tantivy::{Index, IndexReader, IndexWriter, ReloadPolicy, Searcher, TantivyDocument, TantivyError, Term};

use crate::analyzer::{Analyzer, Word};
use crate::event_table::{IndexedEvent, venue_texts};

/// Increment this when the schema or the tokenising changes. An index in another format serves searches until it is
/// rebuilt.
pub(crate) const FORMAT: u32 = 2;
/// The writer's memory budget. tantivy needs at least 15 MB.
const WRITER_BYTES: usize = 20_000_000;
/// A stored document number at or above this is treated as damage, so the index is rebuilt.
const NUMBERS_MAX: u64 = 50_000_000;

/// Why the index cannot be used.
#[derive(Debug, thiserror::Error)]
pub(crate) enum IndexError {
    #[error(transparent)]
    Tantivy(#[from] TantivyError),
    #[error(transparent)]
    Io(#[from] std::io::Error),
    #[error("{0}")]
    Invalid(String),
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct SchemaFields {
    number: Field,
    id_high: Field,
    id_low: Field,
    text_hash: Field,
    /// Folded words of the title, with positions.
    pub(crate) title: Field,
    /// The whole title, folded, as a single token.
    pub(crate) whole: Field,
    /// Venues and cities.
    pub(crate) location: Field,
    /// Category and tags.
    pub(crate) labels: Field,
    pub(crate) summary: Field,
    pub(crate) description: Field,
    pub(crate) title_stems: Field,
    /// Stems of the category, tags, summary and description.
    pub(crate) stems: Field,
    /// The distinct words of everything but the description, for fuzzy and prefix matching.
    pub(crate) any: Field,
}

/// The metadata stored with each commit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CommitPayload {
    /// Log index that the documents reflect.
    pub(crate) index: u64,
    /// Epoch of the state.
    pub(crate) epoch: u64,
}

fn schema() -> Schema {
    let words = |option| {
        let indexing = TextFieldIndexing::default().set_tokenizer("raw").set_index_option(option);
        TextOptions::default().set_indexing_options(indexing)
    };
    let bare = || {
        let indexing = TextFieldIndexing::default().set_tokenizer("raw").set_index_option(IndexRecordOption::Basic);
        TextOptions::default().set_indexing_options(indexing.set_fieldnorms(false))
    };
    let counted = || words(IndexRecordOption::WithFreqs);
    let mut schema = Schema::builder();
    schema.add_u64_field("number", NumericOptions::from(FAST | INDEXED));
    for name in ["high", "low", "stamp"] {
        schema.add_u64_field(name, FAST);
    }
    schema.add_text_field("title", words(IndexRecordOption::WithFreqsAndPositions));
    for name in ["place", "labels", "summary", "description", "title_stems", "stems"] {
        schema.add_text_field(name, counted());
    }
    for name in ["whole", "any"] {
        schema.add_text_field(name, bare());
    }
    schema.build()
}

impl SchemaFields {
    fn from_schema(schema: &Schema) -> Result<Self, TantivyError> {
        let get = |name| schema.get_field(name);
        Ok(Self {
            number: get("number")?,
            id_high: get("high")?,
            id_low: get("low")?,
            text_hash: get("stamp")?,
            title: get("title")?,
            whole: get("whole")?,
            location: get("place")?,
            labels: get("labels")?,
            summary: get("summary")?,
            description: get("description")?,
            title_stems: get("title_stems")?,
            stems: get("stems")?,
            any: get("any")?,
        })
    }
}

/// A document that is already in the index.
#[derive(Debug, Clone, Copy)]
pub(crate) struct StoredDocument {
    pub(crate) event: EventId,
    pub(crate) number: u32,
    pub(crate) text_hash: u64,
}

pub(crate) struct TextIndex {
    /// `None` for an in-memory index.
    pub(crate) folder: Option<PathBuf>,
    pub(crate) fields: SchemaFields,
    index: Index,
    writer: IndexWriter,
    reader: IndexReader,
}

impl TextIndex {
    fn new(index: Index, folder: Option<PathBuf>) -> Result<Self, IndexError> {
        let fields = SchemaFields::from_schema(&index.schema())?;
        let writer = index.writer_with_num_threads(1, WRITER_BYTES)?;
        let reader = index.reader_builder().reload_policy(ReloadPolicy::Manual).try_into()?;
        Ok(Self { folder, fields, index, writer, reader })
    }

    /// Creates an empty index in a folder, or in memory for `None`.
    pub(crate) fn create(folder: Option<&Path>) -> Result<Self, IndexError> {
        let index = match folder {
            None => Index::create_in_ram(schema()),
            Some(folder) => {
                std::fs::create_dir_all(folder)?;
                let directory = MmapDirectory::open(folder).map_err(TantivyError::from)?;
                Index::open_or_create(directory, schema())?
            }
        };
        Self::new(index, folder.map(Path::to_owned))
    }

    /// Opens the index in a folder and verifies all checksums.
    pub(crate) fn open(folder: &Path) -> Result<(Self, CommitPayload, Vec<StoredDocument>), IndexError> {
        let index = Index::open_in_dir(folder)?;
        let damaged = index.validate_checksum()?;
        if let Some(file) = damaged.iter().next() {
            return Err(IndexError::Invalid(format!("{} is damaged", file.display())));
        }
        let payload = index.load_metas()?.payload.unwrap_or_default();
        let payload: CommitPayload = serde_json::from_str(&payload)
            .map_err(|_| IndexError::Invalid("it is incomplete, or does not say which state it reflects".to_owned()))?;
        let text = Self::new(index, Some(folder.to_owned()))?;
        let stored = text.stored_documents()?;
        Ok((text, payload, stored))
    }

    fn stored_documents(&self) -> Result<Vec<StoredDocument>, IndexError> {
        let mut stored = Vec::new();
        for segment in self.searcher().segment_readers() {
            let column = |name| segment.fast_fields().u64(name).map(|column| column.first_or_default_col(0));
            let (number, high, low, text_hash) = (column("number")?, column("high")?, column("low")?, column("stamp")?);
            for doc in segment.doc_ids_alive() {
                let event = EventId(u128::from(high.get_val(doc)) << 64 | u128::from(low.get_val(doc)));
                let number = Some(number.get_val(doc)).filter(|number| *number < NUMBERS_MAX);
                let number =
                    number.ok_or_else(|| IndexError::Invalid("a document has an invalid number".to_owned()))?;
                stored.push(StoredDocument { event, number: number as u32, text_hash: text_hash.get_val(doc) });
            }
        }
        stored.sort_by_key(|stored| stored.number);
        if stored.windows(2).any(|two| two.first().map(|h| h.number) == two.last().map(|h| h.number)) {
            return Err(IndexError::Invalid("two documents have the same number".to_owned()));
        }
        Ok(stored)
    }

    /// A searcher for the last commit.
    pub(crate) fn searcher(&self) -> Searcher {
        self.reader.searcher()
    }

    /// Adds or replaces an event's document.
    pub(crate) fn put(&mut self, analyzer: &mut Analyzer, entry: &IndexedEvent) -> Result<(), IndexError> {
        self.remove(entry.number);
        self.writer.add_document(document(self.fields, analyzer, entry))?;
        Ok(())
    }

    pub(crate) fn remove(&mut self, number: u32) {
        self.writer.delete_term(Term::from_field_u64(self.fields.number, u64::from(number)));
    }

    /// Makes all changes durable and visible to new searchers.
    pub(crate) fn commit(&mut self, payload: CommitPayload) -> Result<(), IndexError> {
        if self.is_folder_missing() {
            return Err(IndexError::Invalid("its folder is gone".to_owned()));
        }
        let mut prepared = self.writer.prepare_commit()?;
        prepared.set_payload(&serde_json::to_string(&payload).unwrap_or_default());
        prepared.commit()?;
        self.reader.reload()?;
        Ok(())
    }

    /// Whether the index's folder has been deleted.
    pub(crate) fn is_folder_missing(&self) -> bool {
        self.folder.as_ref().is_some_and(|folder| !folder.join("meta.json").exists())
    }

    /// The size of the index's files, or 0 for an in-memory index.
    pub(crate) fn bytes(&self) -> u64 {
        let Some(folder) = &self.folder else {
            return self.index.searchable_segments().map_or(0, |_| 0);
        };
        let files = std::fs::read_dir(folder).into_iter().flatten().flatten();
        files.filter_map(|file| file.metadata().ok()).map(|data| data.len()).sum()
    }
}

/// The tokens of one field, in order.
#[derive(Default)]
struct Tokens(Vec<Token>);

impl Tokens {
    fn push(&mut self, position: usize, text: &str) {
        self.0.push(Token { position, text: text.to_owned(), ..Token::default() });
    }

    fn append(&mut self, text: &str) {
        self.push(self.0.len(), text);
    }

    fn add_to(self, document: &mut TantivyDocument, field: Field) {
        if !self.0.is_empty() {
            document.add_pre_tokenized_text(field, PreTokenizedString { text: String::new(), tokens: self.0 });
        }
    }
}

fn document(fields: SchemaFields, analyzer: &mut Analyzer, entry: &IndexedEvent) -> TantivyDocument {
    let d = &entry.event.details;
    let id = entry.event.id.0;
    let mut document = TantivyDocument::default();
    document.add_u64(fields.number, u64::from(entry.number));
    document.add_u64(fields.id_high, (id >> 64) as u64);
    document.add_u64(fields.id_low, id as u64);
    document.add_u64(fields.text_hash, entry.stamp);

    let mut tokenize =
        |texts: &[&str]| -> Vec<Word> { texts.iter().flat_map(|text| analyzer.tokenize_with_parts(text)).collect() };
    let title = tokenize(&[&d.title]);
    let location = tokenize(&venue_texts(&entry.showtimes));
    let labels: Vec<&str> = std::iter::once(&*d.category).chain(d.tags.iter().map(|tag| &**tag)).collect();
    let labels = tokenize(&labels);
    let summary = tokenize(&d.all_summaries().collect::<Vec<_>>());
    let description = tokenize(&d.all_descriptions().collect::<Vec<_>>());

    let mut any: Vec<&str> =
        [&title, &location, &labels, &summary].into_iter().flatten().map(|word| word.folded.as_str()).collect();
    any.sort_unstable();
    any.dedup();
    let mut tokens = Tokens::default();
    for word in any {
        tokens.append(word);
    }
    tokens.add_to(&mut document, fields.any);

    let mut tokens = Tokens::default();
    tokens.append(&title_token(&analyzer.tokenize(&d.title)));
    tokens.add_to(&mut document, fields.whole);

    let (mut title_stems, mut stems) = (Tokens::default(), Tokens::default());
    for (field, found, stem_tokens) in [
        (fields.title, &title, &mut title_stems),
        (fields.location, &location, &mut Tokens::default()),
        (fields.labels, &labels, &mut stems),
        (fields.summary, &summary, &mut Tokens::default()),
        (fields.description, &description, &mut Tokens::default()),
    ] {
        let mut tokens = Tokens::default();
        for word in found {
            tokens.append(&word.folded);
            for stem in analyzer.stems(word).iter() {
                stem_tokens.append(stem);
            }
        }
        tokens.add_to(&mut document, field);
    }
    for word in summary.iter().chain(&description) {
        for stem in analyzer.stems(word).iter() {
            stems.append(stem);
        }
    }
    title_stems.add_to(&mut document, fields.title_stems);
    stems.add_to(&mut document, fields.stems);
    document
}

/// Joins a title's folded words into a single token of about 120 bytes at most.
pub(crate) fn title_token(title: &[Word]) -> String {
    let mut token = String::new();
    for word in title {
        if token.len() + word.folded.len() > 120 {
            break;
        }
        if !token.is_empty() {
            token.push(' ');
        }
        token.push_str(&word.folded);
    }
    token
}
