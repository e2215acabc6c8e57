//! Writes a PDF with a lossless bitmap on each page. Real text would require embedding font files, which a web page can't read.

use pdf_writer::types::StructRole;
use pdf_writer::writers::StructTreeRoot;
use pdf_writer::{Content, Filter, Finish, Name, Pdf, Rect, Ref, TextStr};

/// A CSS pixel is 1/96 inch, and a point 1/72.
const POINTS_PER_PIXEL: f32 = 0.75;

/// A PDF page that is filled by one bitmap.
pub(super) struct Page {
    /// The width and the height in CSS pixels.
    pub(super) size: [f32; 2],
    /// The width and the height of the bitmap, in its own pixels.
    pub(super) resolution: [i32; 2],
    /// Three bytes for each pixel, in zlib format.
    pub(super) pixels: Vec<u8>,
    /// The alt text of the bitmap.
    pub(super) description: String,
}

/// Returns the bytes of the PDF file. Each page is tagged as a figure with alt text (W3C technique PDF1).
pub(super) fn write(title: &str, pages: &[Page]) -> Vec<u8> {
    const BITMAP: Name = Name(b"Picture");
    let mut pdf = Pdf::new();
    let mut next = Ref::new(1);
    let [catalog, info, tree, structure, document] = [(); 5].map(|()| next.bump());
    let mut kids = Vec::new();
    let mut figures = Vec::new();
    let mut parents = Vec::new();
    for (number, Page { size, resolution: [columns, rows], pixels, description }) in (0..).zip(pages) {
        let [page_id, content_id, bitmap_id, figure_id, parents_id] = [(); 5].map(|()| next.bump());
        let [width, height] = size.map(|length| length * POINTS_PER_PIXEL);
        kids.push(page_id);

        let mut page = pdf.page(page_id);
        page.parent(tree)
            .media_box(Rect::new(0.0, 0.0, width, height))
            .contents(content_id)
            .struct_parents(number);
        page.resources().x_objects().pair(BITMAP, bitmap_id);
        page.finish();

        let mut content = Content::new();
        content.begin_marked_content_with_properties(Name(b"Figure")).properties().identify(0);
        content.transform([width, 0.0, 0.0, height, 0.0, 0.0]).x_object(BITMAP).end_marked_content();
        pdf.stream(content_id, &content.finish());

        let mut figure = pdf.struct_element(figure_id);
        figure.kind(StructRole::Figure).parent(document).page(page_id).alt(TextStr(description));
        // ISO 32000-1 requires the bounding box of a figure that lies on one page.
        figure.attributes().push().layout().bbox(Rect::new(0.0, 0.0, width, height));
        figure.children().marked_content_id(0);
        figure.finish();
        figures.push(figure_id);
        pdf.indirect(parents_id).array().item(figure_id);
        parents.push(parents_id);

        let mut bitmap = pdf.image_xobject(bitmap_id, pixels);
        bitmap.width(*columns).height(*rows).bits_per_component(8).filter(Filter::FlateDecode);
        bitmap.color_space().device_rgb();
    }
    let mut element = pdf.struct_element(document);
    let mut children = element.kind(StructRole::Document).parent(structure).children();
    figures.into_iter().for_each(|figure| _ = children.struct_element(figure));
    children.finish();
    element.finish();

    let mut root = pdf.indirect(structure).start::<StructTreeRoot>();
    let mut parent_tree = root.child(document).parent_tree();
    let mut numbers = parent_tree.nums();
    (0..).zip(parents).for_each(|(number, parents)| _ = numbers.insert(number, parents));
    numbers.finish();
    parent_tree.finish();
    root.finish();

    let mut catalog = pdf.catalog(catalog);
    catalog.pages(tree).lang(TextStr(language::tag())).pair(Name(b"StructTreeRoot"), structure);
    catalog.mark_info().marked(true);
    catalog.viewer_preferences().pair(Name(b"DisplayDocTitle"), true);
    catalog.finish();
    let descriptions: Vec<&str> = pages.iter().map(|page| page.description.as_str()).collect();
    pdf.document_info(info).title(TextStr(title)).subject(TextStr(&descriptions.join("\n")));
    pdf.pages(tree).count(kids.len() as i32).kids(kids);
    pdf.finish()
}
