//! A PDF with a lossless bitmap on each page. Real text would need the files of its fonts, which a web page can't read.

use pdf_writer::{Content, Filter, Finish, Name, Pdf, Rect, Ref, TextStr};

/// A CSS pixel is 1/96 inch, and a point 1/72.
const POINTS_PER_PIXEL: f32 = 0.75;

/// A page, which its bitmap fills.
pub(super) struct Page {
    /// The width and the height in CSS pixels.
    pub(super) size: [f32; 2],
    /// The columns and the rows of the bitmap.
    pub(super) resolution: [i32; 2],
    /// Three bytes for each pixel, in zlib format.
    pub(super) pixels: Vec<u8>,
}

/// The file. The description is its text alternative.
pub(super) fn write(title: &str, description: &str, pages: &[Page]) -> Vec<u8> {
    const BITMAP: Name = Name(b"Picture");
    let mut pdf = Pdf::new();
    let mut next = Ref::new(1);
    let [catalog, info, tree] = [(); 3].map(|()| next.bump());
    let mut kids = Vec::new();
    for Page { size, resolution: [columns, rows], pixels } in pages {
        let [page_id, content_id, bitmap_id] = [(); 3].map(|()| next.bump());
        let [width, height] = size.map(|length| length * POINTS_PER_PIXEL);
        kids.push(page_id);

        let mut page = pdf.page(page_id);
        page.parent(tree).media_box(Rect::new(0.0, 0.0, width, height)).contents(content_id);
        page.resources().x_objects().pair(BITMAP, bitmap_id);
        page.finish();

        let mut content = Content::new();
        content.transform([width, 0.0, 0.0, height, 0.0, 0.0]).x_object(BITMAP);
        pdf.stream(content_id, &content.finish());

        let mut bitmap = pdf.image_xobject(bitmap_id, pixels);
        bitmap.width(*columns).height(*rows).bits_per_component(8).filter(Filter::FlateDecode);
        bitmap.color_space().device_rgb();
    }
    pdf.catalog(catalog).pages(tree);
    pdf.document_info(info).title(TextStr(title)).subject(TextStr(description));
    pdf.pages(tree).count(kids.len() as i32).kids(kids);
    pdf.finish()
}
