## Letters and mail for members who haven't signed in

page-letters = Cartas para imprimir
letters-open = Imprimir cartas
letters-count = { $count ->
        [0] Nadie necesita una carta.
        [one] Una carta. Imprímela o guárdala como PDF.
       *[other] { $count } cartas, cada una en su hoja. Imprímelas o guárdalas en un solo PDF.
    }
letters-add-mailed = Imprimir también para quienes deberían recibirlo por correo ({ $count })
letters-next = Seguir con las cartas restantes ({ $count })
letters-results-reach = Envío de los resultados
letters-due-notice = Algunos miembros necesitan la convocatoria de { $title } en papel
letters-due-results = Algunos miembros necesitan los resultados de { $title } en papel
letters-due-dues = Algunos miembros necesitan una carta impresa sobre sus cuotas
letters-due-announcement = Algunos miembros necesitan una copia impresa de { $title }
letters-enclose = Descarga { $name } y añade una copia impresa a cada carta
problem-no-announcement-letters = Quien escribió el anuncio y la secretaría pueden imprimirlo durante dos semanas.
problem-no-letters = Quien organiza una reunión y la secretaría pueden imprimir la convocatoria hasta que empieza, y los resultados durante dos semanas tras firmarse el acta.
notice-unconfirmed = Personas de una lista anterior que no han recibido nada, porque los cargos aún no las han confirmado en Personas: { $count }.
letter-greeting = Hola, { $name }:
letter-results-heading = Resultados de la reunión: { $title }
letter-results = Se ha firmado el acta de la reunión del { $day }. Estos son sus resultados.
letter-dues-heading = Tus cuotas
letter-owed = Debes { $amount }, a { $day }.
letter-rate = Tu cuota es de { $amount } { $every }.
letter-pay-to = Puedes pagar a:
letter-ask-treasurer = Pregunta a la tesorería cómo pagar.
letter-reference = Indica esta referencia en cada pago: { $reference }
letter-paid-already = Si has pagado hace poco, puede que la tesorería aún no lo haya registrado.
letter-enclosed = Se adjunta: { $name }
letter-contact-treasurer = Si tienes alguna duda, pregunta a { $name }, que lleva la tesorería.
letter-contact-secretary = Si tienes alguna duda, pregunta a { $name }, que lleva la secretaría.
letter-contact-officer = Si tienes alguna duda, pregunta a { $name }.
letter-write-to = Puedes escribirnos a { $address }.
letter-no-reply = Si respondes a este correo, tu respuesta no llegará al grupo.
letter-mail-footer = Recibes esto porque estás en la lista de miembros de { $group }. Para dejar de recibir estos correos o pedir acceso:
letter-paper-footer = Para recibir estas cartas por correo electrónico o participar en línea, habla con la secretaría.
letter-settings = Correos de { $group }
letter-mail-on = Los miembros reciben los anuncios de los cargos, las convocatorias y los resultados de las reuniones, y lo que deben. Dejar de recibir estos correos no cambia tu condición de miembro.
letter-mail-off = Ya no recibirás estos correos. La secretaría y la tesorería pueden imprimirte cartas en su lugar.
submit-letter-resume = Volver a recibir estos correos
letter-sign-in-about = Si accedes, también podrás votar en línea y ver tu cuenta. Conservas tu referencia de pago.
submit-letter-sign-in = Pedir acceso
letter-sign-in-asked = El grupo ha recibido tu solicitud. Te llegará una invitación cuando se apruebe.
problem-letter-link = Este enlace está incompleto o tu dirección ha cambiado. Usa el enlace del último correo o habla con la secretaría del grupo.

## Announcements to the whole list, replies and addresses that bounce

about-officers-announcement = Como tienes un cargo, también se envía por correo a los miembros que no han iniciado sesión. Después podrás imprimir cartas para quienes no tienen correo.
about-members-announcement = Los miembros que no han iniciado sesión solo reciben por correo los anuncios de los cargos. Después podrás imprimir cartas para ellos.
about-printed-announcement = Después podrás imprimir cartas para los miembros que no han iniciado sesión.
about-later-file = Un archivo que añadas ahora no se envía por correo. Para enviarlo, adjúntalo a un anuncio nuevo.
field-enclosure = Archivo (opcional)
hint-enclosure = Un archivo de hasta 2 MB, que se envía con cada correo.
page-reply-address = Dirección para respuestas
about-reply-address = Los miembros pueden responder a los anuncios, las convocatorias y los avisos de cuotas del grupo. Sus respuestas llegan a esta dirección, que también se imprime en las cartas.
field-reply-address = Dirección de correo
hint-reply-address = Todos los miembros la verán. Usa una que puedan heredar los próximos cargos.
submit-reply-address = Guardar
reply-address-saved = Guardado. Las respuestas a los próximos correos llegarán a esta dirección.
reply-address-removed = El grupo ya no tiene dirección para respuestas.
reply-address-set = Indica una dirección para respuestas, para que puedan contestar
reply-address-missing = No podrán contestar hasta que la secretaría indique una dirección para respuestas.
letters-bouncing = Si los correos a esta dirección rebotan
letters-bouncing-about = Deja de enviar correos a este miembro e imprime cartas en su lugar.
letters-mail-stopped = Este miembro ya no recibe correos, así que recibe cartas impresas.
letters-mail-restarts = Los correos se reanudan si cambias la dirección o si el miembro usa el enlace de un correo anterior.
submit-switch-to-letters = Pasar a cartas
submit-switch-to-email = Volver al correo electrónico
